/**
 * The handles through which the rules read and change one consumer, which they call `it`, and the basic operations on a
 * consumer: sending a request, queuing tasks for its application's thread, and ending its process.
 */
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { noteFatal } from "../causes.ts"
import type { GroupConsumerSettings, GroupsConfig } from "../config.ts"
import type { MemberIdentity } from "../coordinator/group.ts"
import type { GroupRequest } from "../coordinator/requests.ts"
import { noteUnsaved, uncommittedOf } from "../history.ts"
import {
  type ConsumerTask,
  type CoordinatorConnection,
  type GroupConsumer,
  type GroupModelState,
  type GroupSetup,
  type GroupView,
  idleConsumer,
} from "../state.ts"

/** One consumer as a guard sees it. */
export interface ConsumerView {
  readonly name: string
  readonly settings: GroupConsumerSettings
  readonly rules: GroupsConfig["group"]
  readonly state: GroupView
  readonly own: GroupConsumer
  readonly connection: CoordinatorConnection
}

type Writable<T> = { -readonly [K in keyof T]: T[K] }

/** One consumer as an effect changes it. `own` and `connection` are shallow copies, so their fields are replaced and not changed. */
export interface ConsumerProcess extends ConsumerView {
  readonly draft: Draft<GroupModelState>
  readonly own: Writable<GroupConsumer>
  readonly connection: Writable<CoordinatorConnection>
}

export const viewConsumer = ({ config }: GroupSetup, state: GroupView, name: string): ConsumerView => ({
  name,
  settings: config.consumers[name] as GroupConsumerSettings,
  rules: config.group,
  state,
  own: state.consumers[name] as GroupConsumer,
  connection: state.connections[name] as CoordinatorConnection,
})

export function changeConsumer(
  setup: GroupSetup,
  draft: Draft<GroupModelState>,
  name: string,
  change: (it: ConsumerProcess) => void,
): void {
  const seen = viewConsumer(setup, draft, name)
  const it = { ...seen, draft, own: { ...current(seen.own) }, connection: { ...current(seen.connection) } }
  change(it)
  draft.consumers[name] = it.own as Draft<GroupConsumer>
  draft.connections[name] = it.connection as Draft<CoordinatorConnection>
}

export const identityOf = ({ own, settings }: ConsumerView): MemberIdentity => ({
  memberId: own.memberId,
  instanceId: settings.instanceId ?? null,
})

export function send({ connection }: ConsumerProcess, request: GroupRequest): void {
  connection.calls = [...connection.calls, { request, response: "sent" }]
}

export const awaits = ({ connection }: ConsumerView, ...kinds: GroupRequest["kind"][]): boolean =>
  connection.calls.some(({ request }) => kinds.includes(request.kind))

/** Puts tasks before all others. */
export function prependTasks({ own }: ConsumerProcess, ...tasks: readonly ConsumerTask[]): void {
  own.tasks = [...tasks, ...own.tasks]
}

/** The tasks that give up partitions: the callback's commit, if it is configured, and the end of the callback. */
export const revoke = ({ settings }: ConsumerView, partitions: readonly PartitionName[]): ConsumerTask[] =>
  partitions.length === 0
    ? []
    : selectWhere<ConsumerTask>(
        [settings.commitOnRevoke, { does: "commit", partitions }],
        [true, { does: "revoked", partitions }],
      )

/** The automatic commit before a rebalance, and when the consumer closes. */
export const lastCommit = ({ settings, own, rules }: ConsumerView): ConsumerTask[] =>
  selectWhere<ConsumerTask>([settings.autoCommit && !skipsLastCommit(rules), { does: "commit", partitions: own.owned }])

/** Drops all calls. A new connection `number` ensures that a late response to one of them reaches nobody. */
export function closeConnection({ connection }: ConsumerProcess): void {
  if (connection.calls.length > 0) connection.number += 1
  connection.broker = null
  connection.calls = []
}

/** `poll` throws, and the application ends. */
export function fail(it: ConsumerProcess, error: string): void {
  noteFatal(it, error)
  endAbruptly(it, "failed")
}

/** The process ends without a commit and without a leave request. */
export function endAbruptly(it: ConsumerProcess, status: "crashed" | "failed"): void {
  noteUnsaved(it.draft, uncommittedOf(it.own))
  Object.assign(it.own, idleConsumer(status))
  closeConnection(it)
}

/** A mutant: the next owner processes the last records again. */
const skipsLastCommit = (rules: ConsumerView["rules"]): boolean => rules.commitBeforeRevoking === "skipped"
