/**
 * How a broker computes its responses to consumers: to a fetch, and to a request for the latest offset. These functions
 * only read the state. The predicates at the end of the file select old behaviour and mutants.
 */
import type { BrokerBehaviour, Kafka } from "../config.ts"
import type { ClientMessage, ConsumerResult, FetchError } from "../messages.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName, Replica } from "../state.ts"
import { logEnd } from "./log.ts"
import { findRequestError, reportedStart } from "./serve-follower.ts"

type Brokers = Pick<DataPlane, "replicas" | "metadata">
type Fetch = Pick<Extract<ClientMessage, { kind: "ConsumerFetch" }>, "partition" | "offset" | "leaderEpoch"> & {
  /** From version 11 of Fetch on, a follower responds although no leader has named it (FetchParams.fetchOnlyLeader). */
  readonly takesFollower?: boolean
}
type LatestOffset = Extract<ClientMessage, { kind: "ListOffsetsResponse" }>["result"]

/**
 * A broker's response to a consumer's fetch: one record below the high watermark, another replica to read from, an error,
 * or null if there is nothing to read yet. Followers can respond too. Only the leader sends consumers to
 * another replica (ReplicaManager.readFromLog, Partition.fetchRecords).
 */
export function readRecord(kafka: Kafka, state: Brokers, broker: BrokerId, fetch: Fetch): ConsumerResult {
  const replica = state.replicas[replicaName(broker, fetch.partition)] ?? null
  const error = findConsumerError(kafka, replica, fetch)
  if (error !== null || replica === null) return { error: error ?? "NOT_LEADER" }
  const preferred =
    kafka.behaviour.consumerReplica === "follower"
      ? findPreferredReadReplica(kafka, state, broker, replica, fetch)
      : null
  if (preferred !== null) return { preferred }
  const { logStart } = replica
  if (fetch.offset < logStart || fetch.offset > logEnd(replica)) return { error: "OFFSET_OUT_OF_RANGE", logStart }
  const readable = readsUncommitted(kafka.behaviour) ? logEnd(replica) : fetchEnd(kafka, replica)
  const entry = fetch.offset < readable ? replica.log[fetch.offset] : undefined
  if (entry == null) return null
  const value = kafka.transactions?.isDropped(replica, fetch.offset) ? 0 : entry.value
  return { topicId: replica.topicId, value, epoch: entry.epoch }
}

/** The high watermark, or with read_committed the last stable offset. */
const fetchEnd = ({ transactions }: Partial<Pick<Kafka, "transactions">>, replica: Replica): number =>
  transactions?.fetchEnd(replica) ?? replica.highWatermark

/** The error with which a broker rejects a consumer. A follower rejects unless consumers may read from followers. */
function findConsumerError(
  kafka: Kafka,
  replica: Replica | null,
  { leaderEpoch, takesFollower }: Fetch,
): FetchError | null {
  const error = findRequestError(replica, leaderEpoch)
  const canRead =
    replica !== null && !replica.isOffline && (takesFollower ?? kafka.behaviour.consumerReplica === "follower")
  return error === "NOT_LEADER" && canRead ? null : error
}

/**
 * The follower that a leader sends a consumer to: among the live in-sync replicas that had the offset at their last fetch, the one
 * with the longest log. It is as if exactly these were in the consumer's rack (ReplicaManager.findPreferredReadReplica,
 * RackAwareReplicaSelector).
 */
function findPreferredReadReplica(
  kafka: Kafka,
  state: Brokers,
  leader: BrokerId,
  replica: Replica,
  { offset }: Fetch,
): BrokerId | null {
  const { leadership } = replica
  if (leadership === null) return null
  const end = (follower: BrokerId) => leadership.followers[follower] ?? -1
  const candidates = replica.replicas
    .filter((other) => other !== leader && reportedStart(leadership, other) <= offset && end(other) >= offset)
    .filter((other) => leadership.isr.includes(other) || prefersAnyFollower(kafka.behaviour))
    .filter((other) => state.metadata[leader]?.brokers.includes(other) || kafka.namesFencedFollowers())
  const longest = Math.max(...candidates.map(end))
  return candidates.length === 0 ? null : Math.min(...candidates.filter((other) => end(other) === longest))
}

/**
 * The latest offset that a leader returns to consumers: where their fetches end. It returns an error while the high
 * watermark is below the start of the leader epoch, because an earlier leader may have returned a larger offset
 * (Partition.fetchOffsetForTimestamp).
 */
export function latestOffset(
  kafka: { readonly behaviour: Pick<BrokerBehaviour, "latestOffset"> } & Partial<Pick<Kafka, "transactions">>,
  replica: Replica | null,
  leaderEpoch: number,
): LatestOffset {
  const error = findRequestError(replica, leaderEpoch)
  if (error !== null || !replica?.leadership) return { error: error ?? "NOT_LEADER" }
  const isBehind = replica.highWatermark < replica.leadership.startOffset
  if (isBehind && !respondsBeforeEpochStart(kafka.behaviour)) return { error: "OFFSET_NOT_AVAILABLE" }
  return { topicId: replica.topicId, latest: fetchEnd(kafka, replica) }
}

/** The leader's replica of a partition, if it leads in the epoch that a consumer knows. */
export function leadingReplica(
  state: Pick<DataPlane, "replicas">,
  leader: BrokerId,
  partition: PartitionName,
  leaderEpoch: number,
): Replica | null {
  const replica = state.replicas[replicaName(leader, partition)] ?? null
  return findRequestError(replica, leaderEpoch) === null ? replica : null
}

/** A mutant: consumers read above the high watermark. */
const readsUncommitted = ({ consumerReads }: BrokerBehaviour): boolean => consumerReads === "logEnd"

/** Before KAFKA-14372 a leader could send a consumer to a follower outside the ISR. */
const prefersAnyFollower = ({ preferredFollowers }: BrokerBehaviour): boolean => preferredFollowers === "any"

/** Before KIP-207 (KAFKA-2334) a new leader returned its high watermark at once, so the latest offset could fall. */
const respondsBeforeEpochStart = (behaviour: Pick<BrokerBehaviour, "latestOffset">): boolean =>
  behaviour.latestOffset === "anyTime"
