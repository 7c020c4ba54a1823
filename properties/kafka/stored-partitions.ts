import { sameData } from "../../src/engine/data.ts"
import { derived } from "../../src/engine/derived.ts"
import { findInEach, type ItemCheck } from "../../src/engine/find-in-each.ts"
import type { Visible, Where } from "../../src/engine/index.ts"
import type { CommitAfterLoss } from "../../src/model/broker/history.ts"
import {
  type BrokerId,
  type CommittedPartition,
  type Replica,
  replicaName,
  type StoredMetadata,
} from "../../src/model/broker/index.ts"
import { type KraftCluster, type KraftClusterConfig, metadataInLog } from "../../src/model/kraft/index.ts"
import type { ClusterConfig, ClusterState } from "../../src/model/zk-mode/index.ts"
import { metadataInZooKeeper } from "../../src/model/zk-mode/index.ts"
import { hasForked } from "../zookeeper/committed.ts"

export type { CommittedPartition } from "../../src/model/broker/index.ts"

/** A cluster of brokers, with ZooKeeper or with KRaft. */
export type KafkaClusterState = ClusterState | KraftCluster

/** The same, or what a guard sees of it. */
export type ClusterView = KafkaClusterState | Visible<ClusterState> | Visible<KraftCluster>

/** The configuration of a cluster, with ZooKeeper or with KRaft. */
export type AnyClusterConfig = ClusterConfig | KraftClusterConfig

/** Whether a cluster has no ZooKeeper. */
export const isKraft = (state: KafkaClusterState): state is KraftCluster => "metadataLog" in state

/** The committed metadata: the brokers that may lead, the topics, and each partition's leader, epoch, replicas and ISR. */
export const storedMetadata = (state: KafkaClusterState): StoredMetadata =>
  isKraft(state) ? metadataInLog(state) : metadataInZooKeeper(state)

/** Whether lost disks have made ZooKeeper lose or fork its history. Leader epochs and topic ids can repeat from then on. */
export const hasLostMetadata = (state: KafkaClusterState): boolean => !isKraft(state) && hasForked(state)

/** Whether a step has certainly left the metadata as it was. This is quick to tell. */
export const hasSameMetadata = (before: KafkaClusterState, after: KafkaClusterState): boolean =>
  isKraft(before) || isKraft(after)
    ? storedMetadata(before) === storedMetadata(after)
    : before.servers === after.servers

/** The partitions that have a committed state. */
export const storedPartitions = derived(
  (state: KafkaClusterState): readonly CommittedPartition[] => storedMetadata(state).partitions,
)

/** The committed state of the partition with this name, such as `orders-0`. */
export const findPartition = (state: KafkaClusterState, name: string | undefined): CommittedPartition | undefined =>
  storedPartitions(state).find(({ partition }) => partition === name)

/** For an invariant: the first violation among the stored partitions. As `findInEach` explains, a run skips those that are unchanged. */
export const findInPartitions = <S extends KafkaClusterState, C = undefined>(
  state: S,
  check: ItemCheck<S, CommittedPartition, C>,
  context?: C,
): Where | null => findInEach(state, storedPartitions(state), check, context)

/** A broker's replica of a partition. Null if it has none, or only one from a deleted topic of the same name. */
export function replicaOf(
  state: ClusterView,
  { partition, topicId }: Pick<CommittedPartition, "partition" | "topicId">,
  broker: BrokerId,
): Replica | null {
  const replica = state.replicas[replicaName(broker, partition)] ?? null
  return replica?.topicId === topicId ? replica : null
}

type OptionalEntry = Replica["log"][number] | undefined

/** Whether two logs have the same record or marker at an offset, from the same epoch. */
export const isSameEntry = (a: OptionalEntry, b: OptionalEntry): boolean =>
  a?.value === b?.value && a?.epoch === b?.epoch && sameData(a?.content, b?.content)

/**
 * The offset from which Kafka guarantees nothing about the records of a partition. It is where a member of the ISR has
 * lost data, or 0 if the topic is being deleted.
 */
export const guaranteedBelow = (
  { history }: KafkaClusterState,
  { partition, topicId, isBeingDeleted }: CommittedPartition,
): number => (isBeingDeleted ? 0 : (history.atRisk[`${topicId}/${partition}`] ?? Number.POSITIVE_INFINITY))

/** Whether Kafka guarantees nothing about some records of a partition. */
export const lacksGuarantee = (state: KafkaClusterState, stored: CommittedPartition): boolean =>
  guaranteedBelow(state, stored) !== Number.POSITIVE_INFINITY

/**
 * Whether a leader has appended in an epoch in which it had lost records. Then epochs do not distinguish the new
 * records from the lost ones.
 */
const isRewritten = (
  { history }: KafkaClusterState,
  { partition, topicId }: Pick<CommittedPartition, "partition" | "topicId">,
): boolean => history.rewritten.includes(`${topicId}/${partition}`)

/** The last leader epoch in any log of a partition that has lost data, or -1. No disk has lost a record of a later epoch. */
export function lastLostEpoch(
  { history }: KafkaClusterState,
  { partition, topicId }: Pick<CommittedPartition, "partition" | "topicId">,
): number {
  const losses = Object.entries(history.lostEpochs).filter(([key]) => key.endsWith(`/${topicId}/${partition}`))
  return Math.max(-1, ...losses.map(([, epoch]) => epoch))
}

/**
 * Whether a record was committed in a later epoch than any that a disk has lost, so that no loss explains its absence. Within the lost
 * epoch, a leader may commit a record because of a fetch from before the loss.
 */
export const isAfterLosses = (
  state: KafkaClusterState,
  stored: CommittedPartition,
  { committedEpoch }: CommitAfterLoss,
): boolean => committedEpoch !== undefined && !stored.isBeingDeleted && committedEpoch > lastLostEpoch(state, stored)

/**
 * Whether a record is from the current epoch, and neither this broker nor the leader has lost records of that epoch. Another
 * follower's loss can spread only through an election. A leader that has lost records may reuse offsets that its followers have passed.
 */
export const isSparedByLosses = (
  state: KafkaClusterState,
  stored: CommittedPartition,
  broker: BrokerId,
  { committedEpoch }: CommitAfterLoss,
): boolean =>
  committedEpoch === stored.leaderEpoch &&
  !stored.isBeingDeleted &&
  !isRewritten(state, stored) &&
  [broker, stored.leader].every(
    (one) => (state.history.lostEpochs[`${one}/${stored.topicId}/${stored.partition}`] ?? -1) < committedEpoch,
  )

/** Whether no data loss explains that the current leader lacks a committed record. */
export const mustStayAtLeader = (
  state: KafkaClusterState,
  stored: CommittedPartition,
  record: CommitAfterLoss,
): boolean =>
  isAfterLosses(state, stored, record) ||
  (stored.leader !== null && isSparedByLosses(state, stored, stored.leader, record))

/** Whether an entry is from an epoch in which a leader may have used an offset twice. Later epochs are not affected. */
export const mayBeRewritten = (
  state: KafkaClusterState,
  stored: Pick<CommittedPartition, "partition" | "topicId">,
  entry: { readonly epoch: number } | null | undefined,
): boolean => isRewritten(state, stored) && (entry?.epoch ?? -1) <= lastLostEpoch(state, stored)

/**
 * Whether a broker has lost data of a partition, and the KRaft controller has not committed its restart yet. It serves nothing
 * until then, and its registration ends its leaderships and its eligibility.
 */
export function awaitsRegistration(state: KafkaClusterState, stored: CommittedPartition, broker: BrokerId): boolean {
  if (!state.history.lossy.includes(broker) || !isKraft(state)) return false
  const hasLostRecords = state.history.lostEpochs[`${broker}/${stored.topicId}/${stored.partition}`] !== undefined
  // A second process starts without the replica, while the first one may still acknowledge records.
  if (!hasLostRecords && replicaOf(state, stored, broker) !== null) return false
  const epoch = state.brokers[broker]?.brokerEpoch ?? state.followers[broker]?.registering ?? null
  return epoch === null || epoch > state.metadataLog.committed
}

/**
 * The offset below which a broker may lack records because they were deleted on purpose. New records can reuse lost offsets, so
 * there only the broker's own log start offset shows a deletion.
 */
export function deletedBelow(state: KafkaClusterState, stored: CommittedPartition, broker: BrokerId | null): number {
  const deleted = state.history.deletedBelow[`${stored.topicId}/${stored.partition}`] ?? 0
  const guaranteed = guaranteedBelow(state, stored)
  if (deleted <= guaranteed || broker === null) return deleted
  return Math.min(deleted, Math.max(guaranteed, replicaOf(state, stored, broker)?.logStart ?? 0))
}

/** The running brokers. */
export const upBrokers = derived(({ brokers }: KafkaClusterState): readonly BrokerId[] =>
  Object.keys(brokers)
    .map(Number)
    .filter((broker) => brokers[broker]?.status === "up"),
)

/** The running brokers, without those whose disk with the partition has failed. */
export const brokersWithDisk = (
  state: KafkaClusterState,
  { partition }: Pick<CommittedPartition, "partition">,
): BrokerId[] => upBrokers(state).filter((broker) => state.replicas[replicaName(broker, partition)]?.isOffline !== true)

/** Whether no running broker leads a partition, although all its replicas run with working disks and nobody deletes it. */
export function lacksOnlyALeader(state: KafkaClusterState, stored: CommittedPartition): boolean {
  const { leader, replicas, isBeingDeleted } = stored
  const up = brokersWithDisk(state, stored)
  if (isBeingDeleted || !replicas.every((broker) => up.includes(broker))) return false
  return leader === null || !up.includes(leader) || replicaOf(state, stored, leader)?.leadership == null
}
