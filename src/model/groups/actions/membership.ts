/**
 * The actions in which a consumer takes part in the group protocol: rebalancing, sending heartbeats, receiving
 * responses and losing its connection. `it` is one consumer, with its state in `own` and its pending requests in
 * `connection.calls`.
 */
import type { Action } from "../../../engine/model.ts"
import { awaits, type ConsumerProcess, type ConsumerView, send } from "../consumer/process.ts"
import { consumerAction, disconnect, endTask, isCallback, protocolOf, receive } from "../consumer/thread.ts"
import type {
  AddressedGroupResponse,
  ClassicHeartbeat,
  ConsumerGroupHeartbeat,
  GroupRequest,
} from "../coordinator/requests.ts"
import { type GroupModelState, type GroupSetup, groupAt } from "../state.ts"
import { isServing, previewDecisionAt } from "./runtime.ts"

const nextHeartbeat = (it: ConsumerView): ClassicHeartbeat | ConsumerGroupHeartbeat | null =>
  awaits(it, "Heartbeat", "ConsumerGroupHeartbeat") ? null : protocolOf(it).heartbeat(it)

/**
 * Whether the next heartbeat would change the consumer or the group, which is found by previewing the coordinator's
 * decision. Other heartbeats are left out, because no run would settle otherwise.
 */
export function heartbeatHasEffect(setup: GroupSetup, it: ConsumerView): boolean {
  const { state, own, connection } = it
  const request = nextHeartbeat(it)
  if (request === null || (request.kind === "Heartbeat" && own.phase === "joining")) return false
  if (request.kind === "ConsumerGroupHeartbeat" && (request.owned ?? request.topics) !== null) return true
  return (connection.broker === null ? setup.log.brokers : [connection.broker]).some((broker) => {
    if (!isServing(setup, state, broker)) return false
    const { records, responses, deferred } = previewDecisionAt(setup, state, broker, request)
    const { error, generation = own.epoch } = (responses[0] ?? deferred[0]) as AddressedGroupResponse
    return error === "REBALANCE_IN_PROGRESS"
      ? !own.rejoinNeeded
      : error !== "NONE" || records.length > 0 || generation !== own.epoch
  })
}

function sendHeartbeat(it: ConsumerProcess): void {
  const request = nextHeartbeat(it) as GroupRequest
  send(it, request)
  // `owes` says which fields the next heartbeat must contain, and this one has just carried them.
  if (request.kind === "ConsumerGroupHeartbeat") Object.assign(it.own, { owes: "nothing", sentTopics: it.own.topics })
}

/**
 * Whether the coordinator will never respond to the consumer's JoinGroup or SyncGroup, so that only the request timeout
 * ends the wait. A classic group forgets a held request if a late one of the same member replaces it, and it forgets
 * the SyncGroup of a member that it removes.
 */
function isForgotten({ name, state, connection: { calls, broker, number } }: ConsumerView): boolean {
  const [call] = calls
  if (call?.response !== "held" || broker === null || !["JoinGroup", "SyncGroup"].includes(call.request.kind))
    return false
  const { group } = groupAt(state, broker)
  const held = group?.type === "classic" ? group.members.flatMap((one) => [one.awaitingJoin, one.awaitingSync]) : []
  const deferred = state.groupCoordinators[broker]?.waiting.flatMap((one) => one.deferred) ?? []
  const connectionId = `${name}.${number}`
  return !held.includes(connectionId) && !deferred.some((one) => "to" in one && one.to === connectionId)
}

/** How consumers take part in the protocol. */
export const membershipActions = (setup: GroupSetup): readonly Action<GroupModelState>[] => [
  consumerAction(setup, "Rebalance", {
    kind: "protocol",
    cites: [
      "groups.rejoin",
      "groups.callbacks",
      "groups.member-id",
      "groups.revocation",
      "groups.commit-before-revoking",
    ],
    guard: (it) => protocolOf(it).mustRebalance(it),
    effect: (it) => protocolOf(it).rebalance(it),
  }),
  consumerAction(setup, "EndCallback", {
    kind: "protocol",
    cites: ["groups.callbacks"],
    guard: ({ own }) => isCallback(own.tasks[0]),
    effect: endTask,
  }),
  consumerAction(setup, "SendGroupHeartbeat", {
    kind: "protocol",
    cites: ["groups.reported-partitions"],
    guard: (it) => heartbeatHasEffect(setup, it),
    effect: sendHeartbeat,
  }),
  consumerAction(setup, "SendEarlyHeartbeat", {
    kind: "workload",
    spends: "earlyHeartbeats",
    cites: ["groups.timeouts"],
    guard: (it) => nextHeartbeat(it) !== null && !heartbeatHasEffect(setup, it),
    effect: sendHeartbeat,
  }),
  consumerAction(setup, "ReceiveGroupAnswer", {
    kind: "protocol",
    cites: [
      "groups.rejoin-ends",
      "groups.refused-sync",
      "groups.refused-commit",
      "groups.old-errors",
      "groups.rival-claims",
      "groups.old-claims",
    ],
    statuses: ["running", "closed"],
    guard: ({ connection }) => typeof connection.calls[0]?.response === "object",
    effect: receive,
  }),
  consumerAction(setup, "TimeOutGroupRequest", {
    kind: "healing",
    cites: ["groups.request-timeout"],
    statuses: ["running", "closed"],
    guard: isForgotten,
    effect: disconnect,
  }),
  consumerAction(setup, "DisconnectConsumer", {
    kind: "fault",
    spends: "disconnects",
    cites: ["groups.connection"],
    guard: ({ connection }) => connection.calls.length > 0,
    effect: disconnect,
  }),
  consumerAction(setup, "AbandonGroupRequest", {
    kind: "fault",
    spends: "lateRequests",
    cites: ["groups.connection"],
    guard: ({ connection }) => connection.late === null && connection.calls[0]?.response === "sent",
    effect(it) {
      it.connection.late = it.connection.calls[0]?.request ?? null
      disconnect(it)
    },
  }),
]
