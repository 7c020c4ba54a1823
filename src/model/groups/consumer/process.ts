import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { selectWhere } from "../../story-parts.ts"
import { noteFatal } from "../causes.ts"
import type { ConsumerSettings, GroupsConfig } from "../config.ts"
import type { Identity } from "../coordinator/group.ts"
import type { GroupRequest } from "../coordinator/requests.ts"
import { noteUnsaved, uncommittedOf } from "../history.ts"
import {
  type Connection,
  type Consumer,
  type Grouped,
  type GroupView,
  type GroupWorld,
  idleConsumer,
  type Task,
} from "../state.ts"

/** One consumer as a guard sees it. */
export interface Seen {
  readonly name: string
  readonly settings: ConsumerSettings
  readonly rules: GroupsConfig["group"]
  readonly state: GroupView
  readonly own: Consumer
  readonly connection: Connection
}

type Writable<T> = { -readonly [K in keyof T]: T[K] }

/** One consumer as an effect changes it. `own` and `connection` are shallow copies, so their fields are replaced and not changed. */
export interface Process extends Seen {
  readonly draft: Draft<Grouped>
  readonly own: Writable<Consumer>
  readonly connection: Writable<Connection>
}

export const seenIn = ({ config }: GroupWorld, state: GroupView, name: string): Seen => ({
  name,
  settings: config.consumers[name] as ConsumerSettings,
  rules: config.group,
  state,
  own: state.consumers[name] as Consumer,
  connection: state.connections[name] as Connection,
})

export function changeConsumer(
  world: GroupWorld,
  draft: Draft<Grouped>,
  name: string,
  change: (it: Process) => void,
): void {
  const seen = seenIn(world, draft, name)
  const it = { ...seen, draft, own: { ...current(seen.own) }, connection: { ...current(seen.connection) } }
  change(it)
  draft.consumers[name] = it.own as Draft<Consumer>
  draft.connections[name] = it.connection as Draft<Connection>
}

export const identityOf = ({ own, settings }: Seen): Identity => ({
  memberId: own.memberId,
  instanceId: settings.instanceId ?? null,
})

export function send({ connection }: Process, request: GroupRequest): void {
  connection.calls = [...connection.calls, { request, response: "sent" }]
}

export const awaits = ({ connection }: Seen, ...kinds: GroupRequest["kind"][]): boolean =>
  connection.calls.some(({ request }) => kinds.includes(request.kind))

/** Puts tasks before all others. */
export function doFirst({ own }: Process, ...tasks: readonly Task[]): void {
  own.tasks = [...tasks, ...own.tasks]
}

export const revoke = ({ settings }: Seen, partitions: readonly PartitionName[]): Task[] =>
  partitions.length === 0
    ? []
    : selectWhere<Task>(
        [settings.commitOnRevoke, { does: "commit", partitions }],
        [true, { does: "revoked", partitions }],
      )

/** The automatic commit before a rebalance, and at the end. */
export const lastCommit = ({ settings, own, rules }: Seen): Task[] =>
  selectWhere<Task>([settings.autoCommit && !skipsLastCommit(rules), { does: "commit", partitions: own.owned }])

export function closeConnection({ connection }: Process): void {
  if (connection.calls.length > 0) connection.number += 1
  connection.broker = null
  connection.calls = []
}

/** `poll` throws, and the application ends. */
export function fail(it: Process, error: string): void {
  noteFatal(it, error)
  endAbruptly(it, "failed")
}

/** The process ends without a commit and without a leave request. */
export function endAbruptly(it: Process, status: "crashed" | "failed"): void {
  noteUnsaved(it.draft, uncommittedOf(it.own))
  Object.assign(it.own, idleConsumer(status))
  closeConnection(it)
}

/** A mutant: the next owner processes the last records again. */
const skipsLastCommit = (rules: Seen["rules"]): boolean => rules.commitBeforeRevoking === "skipped"
