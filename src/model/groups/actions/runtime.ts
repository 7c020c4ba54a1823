import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { noteResponse } from "../causes.ts"
import { textCodec } from "../codec.ts"
import { decide, type GroupDecision } from "../coordinator/decide.ts"
import { partitionsIn } from "../coordinator/group.ts"
import type { GroupContext } from "../coordinator/operation.ts"
import { entryOf } from "../coordinator/records.ts"
import type { GroupInput, GroupResponse } from "../coordinator/requests.ts"
import { noteLateRequest, noteLostCall, noteMembership } from "../faults.ts"
import { noteDecision } from "../history.ts"
import {
  type Connection,
  consumerOf,
  type GroupCall,
  type GroupCoordinator,
  type Grouped,
  type GroupView,
  type GroupWorld,
  groupId,
} from "../state.ts"

/** What a broker's coordinator would decide. `from` is the consumer, if the input is its request. */
export function decisionAt(
  { config }: GroupWorld,
  state: GroupView,
  broker: BrokerId,
  input: GroupInput,
  from = "",
  more: Partial<GroupContext> = {},
): GroupDecision {
  const { number = 0, ids = 0 } = from === "" ? {} : (state.connections[from] ?? {})
  const context = {
    rules: config.group,
    codec: textCodec,
    groupId,
    partitions: partitionsIn(state.ends),
    ticket: `${from}.${number}`,
    newMemberId: `${from}.${ids + 1}`,
    mayAssign: true,
    ...more,
  }
  return decide(context, current(state.groupCoordinators[broker]?.groups ?? {}), input)
}

/** Decides, appends the records, and sends the responses that need not wait for them (CoordinatorRuntime). */
export function execute(
  world: GroupWorld,
  draft: Draft<Grouped>,
  broker: BrokerId,
  input: GroupInput,
  from = "",
  more: Partial<GroupContext> = {},
): void {
  const coordinator = current(draft.groupCoordinators[broker]) as GroupCoordinator
  const decision = decisionAt(world, draft, broker, input, from, more)
  const { groups, records, deferred } = decision
  const connection = from !== "" && draft.connections[from]
  if (connection && "memberId" in input && input.memberId === "") connection.ids += 1
  const [before, after] = [entryOf(coordinator.groups, groupId), entryOf(groups, groupId)]
  noteDecision(draft, before, input, decision)
  noteMembership(world, draft, broker, input, before.group, after.group)
  if (more.ticket === "") noteLateRequest(draft, from, before, after)
  const end = world.log.append(draft, broker, records)
  const waits =
    records.length > 0 ||
    (deferred.length > 0 && (coordinator.waiting.length > 0 || !world.log.isCommitted(draft, broker, end)))
  const waiting = waits ? [...coordinator.waiting, { end, records, deferred }] : coordinator.waiting
  draft.groupCoordinators[broker] = { ...coordinator, groups, waiting } as Draft<GroupCoordinator>
  carryOut(world, draft, broker, [...decision.answers, ...(waits ? [] : deferred)])
}

export function carryOut(
  world: GroupWorld,
  draft: Draft<Grouped>,
  broker: BrokerId,
  results: GroupDecision["deferred"],
): void {
  for (const result of results)
    if ("to" in result) {
      const { to, ...response } = result
      const connection = to !== "" && draft.connections[consumerOf(to)]
      if (!connection || to !== `${consumerOf(to)}.${connection.number}`) continue
      noteResponse(world, draft, broker, consumerOf(to), response.error)
      answerHeld(connection, response)
    } else execute(world, draft, broker, result)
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
