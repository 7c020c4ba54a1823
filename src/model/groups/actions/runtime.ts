import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { noteResponse } from "../causes.ts"
import { textCodec } from "../codec.ts"
import type { GroupDecision } from "../coordinator/decide.ts"
import { partitionsIn } from "../coordinator/group.ts"
import type { GroupContext } from "../coordinator/operation.ts"
import type { GroupAnswer, GroupInput, GroupResponse } from "../coordinator/requests.ts"
import { decisionOf, runOperation, type Shard, type ShardView } from "../coordinator/runtime.ts"
import { noteLostCall, noteMembership } from "../faults.ts"
import { noteDecision } from "../history.ts"
import {
  type Connection,
  consumerOf,
  type GroupCall,
  type GroupCoordinator,
  type Grouped,
  type GroupView,
  type GroupWorld,
  groupAt,
  groupId,
} from "../state.ts"

// Connects the coordinator runtime to the state of a search.

/** What the decisions of a broker's coordinator read. */
export const viewAt = ({ config }: GroupWorld, state: GroupView, broker: BrokerId): ShardView => ({
  context: () => ({ rules: config.group, codec: textCodec, partitions: partitionsIn(state.ends) }),
  entry: () => current(groupAt(state, broker)),
})

/** A coordinator that has loaded its log. The history sees each of its decisions and responses. */
export function shardAt(world: GroupWorld, draft: Draft<Grouped>, broker: BrokerId): Shard {
  const { log } = world
  const coordinator = draft.groupCoordinators[broker] as Draft<GroupCoordinator>
  const view = viewAt(world, draft, broker)
  return {
    ...view,
    waiting: coordinator.waiting,
    keep(id, after, { input, decision }) {
      const before = view.entry(id)
      noteDecision(draft, before, input, decision)
      noteMembership(world, draft, broker, input, before.group, after.group)
      if (after !== before) Object.assign(coordinator, { groups: { [id]: after } })
    },
    takesWrites: () => log.takesWrites(draft, broker),
    append: (records) => log.append(draft, broker, records),
    isCommitted: (end) => log.isCommitted(draft, broker, end),
    send: (answer) => respond(world, draft, broker, answer),
  }
}

/** What a broker's coordinator would decide. */
export const decisionAt = (world: GroupWorld, state: GroupView, broker: BrokerId, input: GroupInput): GroupDecision =>
  decisionOf(viewAt(world, state, broker), groupId, input)

/** Hands an input to a coordinator. `from` is the consumer, if the input is its request. */
export function execute(
  world: GroupWorld,
  draft: Draft<Grouped>,
  broker: BrokerId,
  input: GroupInput,
  from = "",
  more: Partial<GroupContext> = {},
): void {
  const connection = from !== "" && draft.connections[from]
  const sender = connection && { ticket: `${from}.${connection.number}`, newMemberId: `${from}.${connection.ids + 1}` }
  if (connection && "memberId" in input && input.memberId === "") connection.ids += 1
  runOperation(shardAt(world, draft, broker), groupId, input, { ...sender, ...more })
}

/** A response on an earlier connection reaches nobody. */
function respond(world: GroupWorld, draft: Draft<Grouped>, broker: BrokerId, { to, ...response }: GroupAnswer): void {
  const connection = to !== "" && draft.connections[consumerOf(to)]
  if (!connection || to !== `${consumerOf(to)}.${connection.number}`) return
  noteResponse(world, draft, broker, consumerOf(to), response.error)
  answerHeld(connection, response)
}

function answerHeld(connection: Draft<Connection>, response: GroupResponse): void {
  connection.calls = current(connection.calls).map((call) =>
    call.response === "held" ? { ...call, response } : call,
  ) as Draft<GroupCall>[]
}

/** A broker that no longer leads the log forgets its groups, and fails the requests that it holds (GroupMetadataManager.onUnloaded). */
export function unload({ names }: GroupWorld, draft: Draft<Grouped>, broker: BrokerId): void {
  for (const name of names) {
    const connection = draft.connections[name]
    if (connection?.broker !== broker) continue
    for (const call of current(connection.calls)) if (call.response === "held") noteLostCall(draft, name, broker, call)
    connection.broker = null
    answerHeld(connection, { error: "NOT_COORDINATOR" })
  }
  draft.groupCoordinators[broker] = null
}

export const isServing = ({ log }: GroupWorld, state: GroupView, broker: BrokerId): boolean =>
  state.groupCoordinators[broker] != null && log.takesWrites(state, broker)
