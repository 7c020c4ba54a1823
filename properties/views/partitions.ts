import type { Replica, StoredMetadata } from "../../src/model/broker/index.ts"
import { replicaName } from "../../src/model/broker/names.ts"
import { QuorateError } from "../../src/support/errors.ts"
import {
  type ClusterView,
  type CommittedPartition,
  replicaOf as findReplica,
  type KafkaClusterState,
  storedMetadata,
  storedPartitions,
} from "../kafka/stored-partitions.ts"
import { type StateOrSimulation, unwrapState } from "./given-state.ts"

type Cluster = StateOrSimulation<ClusterView>

/** A record at its offset. Producers number their records from 1, so `value` identifies one. */
export interface RecordView {
  readonly offset: number
  readonly value: number
}

/** A broker's log of a partition. */
export interface LogView {
  /** The entries that are not deleted, each with the leader epoch in which it was appended. */
  readonly records: readonly (RecordView & { readonly epoch: number })[]
  readonly logStartOffset: number
  readonly logEndOffset: number
  readonly highWatermark: number
}

/** All brokers, also those that are not added yet or have been removed. */
export const brokersOf = (state: Cluster): readonly { readonly id: number; readonly isUp: boolean }[] =>
  Object.entries(readCluster("brokersOf", state, "brokers").brokers).map(([id, { status }]) => ({
    id: Number(id),
    isUp: status === "up",
  }))

/** The epoch of a running broker's registration, which is new after each restart. Null until that process has registered. */
export function brokerEpochOf(state: Cluster, broker: number): number | null {
  const { brokers } = readCluster("brokerEpochOf", state, "brokers")
  return brokers[broker]?.status === "up" ? brokers[broker].brokerEpoch : null
}

/** The brokers that may lead, the topics, and each partition's leader, epoch, replicas and ISR. */
export const committedMetadata = (state: Cluster): StoredMetadata =>
  storedMetadata(readCluster("committedMetadata", state))

/** All that a broker knows of a partition of `committedMetadata`. Null if it has no replica, or one from a deleted topic of the same name. */
export const replicaOf = (
  state: Cluster,
  stored: Pick<CommittedPartition, "partition" | "topicId">,
  broker: number,
): Replica | null => findReplica(readCluster("replicaOf", state), stored, broker)

/** The names of the partitions that exist, such as `orders-0`. Topics that are being deleted are left out. */
export const partitionsOf = (state: Cluster): readonly string[] =>
  storedPartitions(readCluster("partitionsOf", state)).flatMap(({ partition, isBeingDeleted }) =>
    isBeingDeleted ? [] : partition,
  )

/** The leader in the committed metadata, or null. That broker may be down, or may not know yet. */
export const leaderOf = (state: Cluster, partition: string): number | null =>
  findPartition(readCluster("leaderOf", state), partition)?.leader ?? null

/** The ISR in the committed metadata. */
export const isrOf = (state: Cluster, partition: string): readonly number[] =>
  findPartition(readCluster("isrOf", state), partition)?.isr ?? []

/** A broker's log, also while the broker is down. It is empty if the broker has no replica. */
export function logOf(cluster: Cluster, partition: string, broker: number): LogView {
  const state = readCluster("logOf", cluster)
  const stored = findPartition(state, partition)
  const replica = stored && findReplica(state, stored, broker)
  if (!replica && state.brokers[broker] === undefined)
    throw new QuorateError(
      "USAGE",
      `expected a broker, found ${broker}; valid: ${Object.keys(state.brokers).join(", ")}`,
    )
  const { log = [], logStart = 0, highWatermark = 0 } = replica ?? {}
  const records = log.flatMap((entry, offset) =>
    entry === null || offset < logStart ? [] : { offset, value: entry.value, epoch: entry.epoch },
  )
  return { records, logStartOffset: logStart, logEndOffset: log.length, highWatermark }
}

/** The records below the high watermark of a partition's leader, which consumers can read. Empty while no broker leads it. */
export function committedRecords(cluster: Cluster, partition: string): readonly RecordView[] {
  const state = readCluster("committedRecords", cluster)
  const leader = leaderOf(state, partition)
  if (leader === null) return []
  const { records, highWatermark } = logOf(state, partition, leader)
  return records.filter(({ offset }) => offset < highWatermark).map(({ offset, value }) => ({ offset, value }))
}

/**
 * The records that were acknowledged with some `acks`, by default all, without those that were deleted on purpose since.
 * A scenario has those with acks=1 only with `kafka.remembersAcks1`.
 */
export function acknowledgedRecords(
  cluster: StateOrSimulation<KafkaClusterState>,
  partition: string,
  options: { readonly acks?: "all" | "1" | 1 } = {},
): readonly RecordView[] {
  const state = readCluster("acknowledgedRecords", cluster)
  const stored = findPartition(state, partition)
  const unknown = Object.keys(options).find((key) => key !== "acks")
  if (unknown !== undefined)
    throw new QuorateError("USAGE", `acknowledgedRecords: expected the option acks, found ${unknown}`)
  const byPartition = selectAcknowledged(state, String(options.acks ?? "all"))
  if (stored === undefined || stored.isBeingDeleted) return []
  const deletedBelow = state.history.deletedBelow[`${stored.topicId}/${partition}`] ?? 0
  return (byPartition[stored.partition] ?? [])
    .filter(({ topicId, offset }) => topicId === stored.topicId && offset >= deletedBelow)
    .map(({ offset, value }) => ({ offset, value }))
}

function selectAcknowledged(
  { history }: KafkaClusterState,
  acks: string,
): KafkaClusterState["history"]["acknowledged"] {
  if (acks === "all") return history.acknowledged
  if (acks === "1") return history.acknowledgedByLeader ?? {}
  throw new QuorateError("USAGE", `acks: expected all or 1, found ${acks}. With 0, nothing is acknowledged`)
}

/** Throws for a model without Kafka, because a property about its partitions would always hold. */
function readCluster(caller: string, given: Cluster, needs: "brokers" | "replicas" = "replicas"): KafkaClusterState {
  const state = unwrapState<ClusterView>(caller, given)
  if (needs in state) return state as KafkaClusterState
  throw new QuorateError(
    "USAGE",
    `${caller}: this model has no Kafka partitions. Check the property on the model kraft or cluster`,
  )
}

/** Throws for a partition that can never exist, because a property about it would always hold. */
function findPartition(state: KafkaClusterState, name: string): CommittedPartition | undefined {
  const stored = storedPartitions(state).find(({ partition }) => partition === name)
  const anyBroker = Number(Object.keys(state.brokers)[0])
  if (
    stored !== undefined ||
    state.replicas[replicaName(anyBroker, name as CommittedPartition["partition"])] !== undefined
  )
    return stored
  throw new QuorateError(
    "USAGE",
    `expected a partition of this cluster, found ${JSON.stringify(name)}. Take its name, TOPIC-NUMBER, from partitionsOf(state)`,
  )
}
