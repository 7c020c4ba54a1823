/**
 * A consumer with the classic group protocol. It goes through the phases `unjoined`, `joining` (JoinGroup sent),
 * `syncing` (SyncGroup sent) and `stable`. The assignment from SyncGroup waits in `received` until the next poll
 * applies it. `it` is one consumer and `own` is its state, in which `epoch` is the generation and `tasks` is the queue
 * of work for the application's thread, such as commits and callbacks.
 */
import { sameData } from "../../../engine/data.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { filterSubscribed } from "../assignors.ts"
import { textCodec } from "../codec.ts"
import { assignorsOf, isCooperative } from "../config.ts"
import { partitionsIn } from "../coordinator/group.ts"
import type {
  ClassicHeartbeat,
  GroupOffsetCommit,
  GroupResponse,
  JoinGroup,
  SyncGroup,
} from "../coordinator/requests.ts"
import { beginExemption } from "../faults.ts"
import { noteFreshJoin } from "../history.ts"
import { without } from "../state.ts"
import {
  claimsLastAssignedGeneration,
  dropRevokedPositions,
  heartbeatsWhileJoining,
  obeysOutdated,
  resetsAtRebalance,
  stopsRejoiningAtJoin,
} from "./classic.variants.ts"
import { assignAsLeader, buildProtocols, seesNewPartitions } from "./leader.ts"
import { loseAll } from "./positions.ts"
import {
  awaits,
  type ConsumerProcess,
  type ConsumerView,
  fail,
  identityOf,
  lastCommit,
  prependTasks,
  revoke,
  send,
} from "./process.ts"

/** Whether the next poll of a classic consumer joins the group, or applies an assignment (rejoinNeededOrPending). */
export function mustRebalanceClassic(it: ConsumerView): boolean {
  const { own } = it
  if (own.tasks.length > 0 || awaits(it, "JoinGroup", "SyncGroup")) return false
  return own.received !== null || own.rejoinNeeded || !sameData(own.topics, own.sentTopics) || seesNewPartitions(it)
}

/**
 * Applies the received assignment, or queues the tasks of a join if there is none. `isPrepared` means that the consumer
 * has already committed and revoked for this join, so a retry only sends JoinGroup again.
 */
export function rebalanceClassic(it: ConsumerProcess): void {
  const { own } = it
  const { received } = own
  if (received === null) {
    own.rejoinNeeded = true
    own.tasks = own.isPrepared ? [{ does: "join" }] : [...lastCommit(it), { does: "prepareJoin" }, { does: "join" }]
    return
  }
  // ConsumerCoordinator.onJoinComplete
  own.received = null
  own.isPrepared = false
  const revoked = without(own.owned, received)
  // An assignment with a topic that the consumer no longer subscribes to is dropped, and the consumer joins again.
  const isOutdated = filterSubscribed(received, [own]).length < received.length
  own.rejoinNeeded ||= isOutdated || revoked.length > 0
  if (isOutdated) return
  dropRevokedPositions(it)
  if (assignorsOf(it.settings).includes("sticky") || claimsLastAssignedGeneration(it))
    Object.assign(own, { applied: received, appliedIn: own.epoch })
  own.tasks = [...revoke(it, revoked), { does: "assigned", partitions: without(received, own.owned) }]
}

/** An eager member gives up everything, and a cooperative one only what it has unsubscribed from (ConsumerCoordinator.onJoinPrepare). */
export function prepareJoin(it: ConsumerProcess): void {
  const { own } = it
  own.isPrepared = true
  if (own.epoch < 0) loseAll(it)
  else
    prependTasks(
      it,
      ...revoke(it, without(own.owned, isCooperative(it.settings) ? filterSubscribed(own.owned, [own]) : [])),
    )
}

/** Sends nothing if the generation was reset since `prepareJoin`. The next poll then prepares the join again. */
export function sendJoin(it: ConsumerProcess): void {
  const { own } = it
  if (!own.isPrepared) return
  own.phase = "joining"
  own.sentTopics = own.topics
  if (own.owned.length === 0) noteFreshJoin(it.draft, it.name)
  send(it, { kind: "JoinGroup", ...identityOf(it), protocolType: "consumer", protocols: buildProtocols(it) })
}

/** Null while it sends none. kafkajs has no thread for heartbeats. */
export function buildClassicHeartbeat(it: ConsumerView): ClassicHeartbeat | null {
  const { own, settings } = it
  const isOn = own.phase === "stable" || heartbeatsWhileJoining(it)
  return isOn && (settings.client !== "kafkajs" || own.tasks.length === 0)
    ? { kind: "Heartbeat", ...identityOf(it), generation: own.epoch }
    : null
}

/** A static member sends nothing, so that its partitions wait for it (AbstractCoordinator.maybeLeaveGroup). */
export function leaveClassic(it: ConsumerProcess): void {
  if (it.settings.instanceId === undefined && it.own.memberId !== "")
    send(it, { kind: "LeaveGroup", ...identityOf(it) })
  resetGeneration(it, true)
}

function resetGeneration({ own }: ConsumerProcess, forgetsId: boolean): void {
  Object.assign(own, { phase: "unjoined", epoch: -1, received: null, rejoinNeeded: true, isPrepared: false })
  if (forgetsId) own.memberId = ""
}

/** The response handlers of AbstractCoordinator. */
export function handleClassicResponse(
  it: ConsumerProcess,
  request: JoinGroup | SyncGroup | ClassicHeartbeat | GroupOffsetCommit,
  response: GroupResponse,
): void {
  const { own } = it
  const isOutdated =
    request.kind === "JoinGroup"
      ? own.phase !== "joining"
      : request.generation !== own.epoch || request.memberId !== own.memberId
  if (isOutdated && !obeysOutdated(it, request)) return
  switch (response.error) {
    case "NONE":
      if (request.kind === "JoinGroup") sendSync(it, response)
      if (request.kind === "SyncGroup")
        Object.assign(own, {
          phase: "stable",
          rejoinNeeded: false,
          received: readAssignment(it, response),
        })
      break
    case "MEMBER_ID_REQUIRED":
      own.memberId = response.memberId ?? ""
      break
    case "REBALANCE_IN_PROGRESS":
      own.rejoinNeeded = true
      if (resetsAtRebalance(it, request)) resetGeneration(it, request.kind === "OffsetCommit")
      break
    case "ILLEGAL_GENERATION":
    case "UNKNOWN_MEMBER_ID":
      // A new coordinator, or a JoinGroup in flight, can restore the id that it now forgets.
      if (response.error === "UNKNOWN_MEMBER_ID" && it.draft.history.displaced.includes(it.name))
        beginExemption(it.draft, "orphanedIds", own.memberId)
      resetGeneration(it, response.error === "UNKNOWN_MEMBER_ID")
      break
    case "NOT_COORDINATOR":
      break
    default:
      fail(it, response.error)
  }
}

/** kafkajs ignores topics that it has not subscribed to, and does not join again for them (ConsumerGroup.sync). */
function readAssignment({ own, settings }: ConsumerView, { assignment = "" }: GroupResponse): readonly PartitionName[] {
  const partitions = textCodec.partitionsOf(assignment)
  return settings.client === "kafkajs" ? filterSubscribed(partitions, [own]) : partitions
}

function sendSync(it: ConsumerProcess, response: GroupResponse): void {
  const { own } = it
  Object.assign(own, { phase: "syncing", memberId: response.memberId, epoch: response.generation, watched: [] })
  if (stopsRejoiningAtJoin(it)) own.rejoinNeeded = false
  // Each kafkajs member watches its own topics (ConsumerGroup.checkForStaleAssignment).
  if (it.settings.client === "kafkajs") own.watched = filterSubscribed(partitionsIn(it.state.ends), [own])
  const assignments = response.leader === own.memberId ? assignAsLeader(it, response) : []
  if (assignments === null) fail(it, "IllegalStateException")
  else send(it, { kind: "SyncGroup", ...identityOf(it), generation: own.epoch, assignments })
}
