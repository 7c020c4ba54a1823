import type { Draft } from "immer"
import type { Behaviour, Kafka } from "../config.ts"
import type { EpochEnd, FetchError, FetchMessage, LogRange } from "../messages.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Leadership, Replica } from "../state.ts"
import { advance } from "./leader.ts"
import { epochEnd, logEnd } from "./log.ts"

type Fetch = Extract<FetchMessage, { kind: "Fetch" }>
type FetchResult = Extract<FetchMessage, { kind: "FetchResponse" }>["result"]

/** A fetch as the leader has received it. */
interface ReceivedFetch {
  readonly follower: BrokerId
  readonly leader: BrokerId
  readonly fetch: Fetch
}

/**
 * The error with which a replica refuses a request in a leader epoch, or null if it does not. An epoch of null is not
 * checked (Partition.checkCurrentLeaderEpoch; KIP-320). A request about another topic of the same name is sent again later.
 */
export function requestError(
  replica: Replica | null,
  leaderEpoch: number | null,
  topicId: number | undefined = replica?.topicId,
): FetchError | null {
  if (replica === null || replica.topicId !== topicId) return "NOT_LEADER"
  if (leaderEpoch !== null && leaderEpoch < replica.leaderEpoch) return "FENCED_LEADER_EPOCH"
  if (leaderEpoch !== null && leaderEpoch > replica.leaderEpoch) return "UNKNOWN_LEADER_EPOCH"
  return replica.leadership === null ? "NOT_LEADER" : null
}

/**
 * The answer to a follower's fetch. Its high watermark does not take this fetch into account yet
 * (Partition.fetchRecords).
 */
export function answerFetch(
  behaviour: Behaviour,
  replica: Replica | null,
  follower: BrokerId,
  fetch: Fetch,
): FetchResult {
  const error = requestError(replica, fetch.leaderEpoch, fetch.topicId)
  if (error !== null || replica === null) return { error: error ?? "NOT_LEADER" }
  if (!replica.replicas.includes(follower) && behaviour.removedReplicaFetch === "refused")
    return { error: "UNKNOWN_LEADER_EPOCH" }
  if (fetch.lastFetchedEpoch !== null) {
    const end = epochEnd(behaviour, replica, fetch.lastFetchedEpoch)
    if (end === null) return { error: "OFFSET_OUT_OF_RANGE" }
    if (end.epoch < fetch.lastFetchedEpoch || end.endOffset < fetch.offset)
      return answerDiverging(behaviour, replica, fetch, end)
  }
  if (fetch.offset < replica.logStart || fetch.offset > logEnd(replica)) return { error: "OFFSET_OUT_OF_RANGE" }
  const { highWatermark, logStart } = replica
  return { entry: replica.log[fetch.offset] ?? null, highWatermark, logStart }
}

/**
 * The answer to a follower whose log has diverged. Before KAFKA-12996 the leader did not refuse a fetch below its log
 * start. Only then does the log start in the answer matter.
 */
function answerDiverging(
  behaviour: Behaviour,
  { highWatermark, logStart }: Replica,
  { offset }: Fetch,
  diverging: EpochEnd,
): FetchResult {
  if (offset >= logStart) return { diverging, highWatermark }
  return behaviour.divergingBelowLogStart === "outOfRange"
    ? { error: "OFFSET_OUT_OF_RANGE" }
    : { diverging, highWatermark, logStart }
}

/**
 * Whether the leader records the fetch offset as the follower's log end. Some versions did so even if the logs diverged
 * (KAFKA-13141).
 */
export const countsAsPosition = (behaviour: Behaviour, result: FetchResult): boolean =>
  "entry" in result || ("diverging" in result && behaviour.divergingFetch === "counted")

/** The answer to a follower that asks where the leader's log starts and ends. */
export function answerRange(
  replica: Replica | null,
  { leaderEpoch, topicId }: Extract<FetchMessage, { kind: "ListOffsets" }>,
): { error: FetchError } | LogRange {
  const error = requestError(replica, leaderEpoch, topicId)
  if (error !== null || replica === null) return { error: error ?? "NOT_LEADER" }
  return { logStart: replica.logStart, logEnd: logEnd(replica) }
}

/** The answer to a follower or consumer that asks where an epoch ends. */
export function answerEpochEnd(
  behaviour: Behaviour,
  replica: Replica | null,
  {
    leaderEpoch,
    epoch,
    topicId,
  }: Pick<Extract<FetchMessage, { kind: "OffsetsForLeaderEpoch" }>, "leaderEpoch" | "epoch" | "topicId">,
): { error: FetchError } | { end: EpochEnd | null } {
  const error = requestError(replica, leaderEpoch, topicId)
  if (error !== null || replica === null) return { error: error ?? "NOT_LEADER" }
  return { end: epochEnd(behaviour, replica, epoch) }
}

/**
 * Whether the leader answers a fetch now or lets it wait. It answers at once if it has a record, an error or a
 * divergence to return, if the fetch gives it a new position of the follower, or if the follower's high watermark or
 * log start is behind. In Kafka the wait ends after a timeout, so a follower learns of a new high watermark no later
 * than that.
 */
export function isAnsweredNow(
  kafka: Kafka,
  state: Pick<DataPlane, "replicas" | "brokers" | "metadata">,
  { follower, leader, fetch }: ReceivedFetch,
): boolean {
  const replica = state.replicas[replicaName(leader, fetch.partition)] ?? null
  const result = answerFetch(kafka.behaviour, replica, follower, fetch)
  if (!("entry" in result) || result.entry !== null) return true
  const leadership = replica?.leadership
  if (!replica || !leadership) return true
  if (leadership.followers[follower] !== fetch.offset) return true
  const copy = state.replicas[replicaName(follower, fetch.partition)]
  if ((copy?.highWatermark ?? 0) < Math.min(replica.highWatermark, fetch.offset)) return true
  if ((copy?.logStart ?? 0) < replica.logStart) return true
  return mayJoinIsr(kafka, state, replica, leadership, { follower, leader, fetch })
}

/**
 * Whether a follower has caught up far enough for the leader to add it to the ISR: to the high watermark and to the
 * start of the leader epoch (KAFKA-7128). It must also be alive (Partition.needsExpandIsr, isFollowerInSync).
 */
function mayJoinIsr(
  kafka: Kafka,
  state: Pick<DataPlane, "brokers" | "metadata">,
  replica: Replica,
  leadership: Leadership,
  { follower, leader, fetch }: ReceivedFetch,
): boolean {
  const end = leadership.followers[follower] ?? null
  if (leadership.isr.includes(follower) || end === null) return false
  const mustCatchUp = kafka.behaviour.isrExpansion !== "anyFetch"
  if (mustCatchUp && end < replica.highWatermark) return false
  if (kafka.behaviour.isrExpansion === "leaderEpochStart" && end < leadership.startOffset) return false
  const mustLive = kafka.behaviour.ineligibleReplicas === "refused"
  if (mustLive && !kafka.storedIsr.isEligible(state, leader, follower)) return false
  return kafka.storedIsr.canChange(kafka, state, leader, fetch.partition, leadership)
}

/** Records how far the follower's log goes. This may add the follower to the ISR and advance the high watermark. */
export function updateFollower(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  { follower, leader, fetch }: ReceivedFetch,
): void {
  const replica = draft.replicas[replicaName(leader, fetch.partition)]
  if (!replica?.leadership) return
  replica.leadership.followers[follower] = fetch.offset
  if (fetch.brokerEpoch !== undefined)
    replica.leadership.followerEpochs = { ...replica.leadership.followerEpochs, [follower]: fetch.brokerEpoch }
  if (mayJoinIsr(kafka, draft, replica, replica.leadership, { follower, leader, fetch })) {
    kafka.storedIsr.change(kafka, draft, leader, fetch.partition, [...replica.leadership.isr, follower])
  }
  advance(kafka, draft, leader, fetch.partition)
}
