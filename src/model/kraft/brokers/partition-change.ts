import type { Draft } from "immer"
import { recordDeletedReplica } from "../../broker/fault-history.ts"
import { type BrokerId, type DataPlane, type Kafka, type PartitionName, replicaName } from "../../broker/index.ts"
import type { PartitionState } from "../../broker/messages.ts"
import { rejectWaitingProduces } from "../../broker/replica/acknowledgements.ts"
import { becomeFollower } from "../../broker/replica/follower.ts"
import { advanceHighWatermark } from "../../broker/replica/high-watermark.ts"
import { becomeLeader, keepFollowers } from "../../broker/replica/leader.ts"
import { takeIntoUse } from "../../broker/replica/partition-state.ts"
import type { KraftBehaviour } from "../behaviour.ts"

/** A broker that leads or follows a partition learns what has become of it. Only a new leader epoch changes its role. */
export function applyPartition(
  kafka: Kafka,
  rules: KraftBehaviour,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  next: PartitionState,
): void {
  const name = replicaName(broker, next.partition)
  if (draft.replicas[name] != null && draft.replicas[name].topicId !== next.topicId)
    deleteReplica(draft, broker, next.partition)
  const before = draft.replicas[name]
  const known = { leader: before?.leader ?? null, leaderEpoch: before?.leaderEpoch ?? -1 }
  if (next.leaderEpoch < known.leaderEpoch) return
  // The controller's response can come before the record behind it, so a leader may know this change or a later one.
  if (before && next.partitionEpoch < before.partitionEpoch && !appliesOlderChange(rules)) return
  if (before?.leadership && next.partitionEpoch === before.partitionEpoch && skipsKnownChange(rules)) return
  const { topicId, leader, leaderEpoch, partitionEpoch } = next
  const replicas = [...next.replicas]
  const replica = takeIntoUse(kafka, draft, broker, next)
  Object.assign(replica, { topicId, leader, leaderEpoch, partitionEpoch, replicas })
  if (stopsFollowing(draft, broker, next)) {
    rejectWaitingProduces(draft, broker, next.partition)
    Object.assign(replica, { leadership: null, fetcher: null })
  } else if (leaderEpoch === known.leaderEpoch) updateLeadership(kafka, draft, broker, next)
  else if (leader === broker) becomeLeader(kafka, draft, broker, next, known.leaderEpoch)
  else becomeFollower(kafka, draft, broker, next, known)
}

/** A broker in controlled shutdown does not try to get back into an ISR (ReplicaManager.applyLocalFollowersDelta). */
const stopsFollowing = ({ brokers }: Draft<DataPlane>, broker: BrokerId, { leader, isr }: PartitionState): boolean =>
  brokers[broker]?.shutdown != null && leader !== broker && (leader === null || !isr.includes(broker))

/** The leader stays, with another ISR or other replicas (Partition.makeLeader in the same leader epoch). */
function updateLeadership(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  { partition, isr, replicas }: PartitionState,
): void {
  const leadership = draft.replicas[replicaName(broker, partition)]?.leadership
  if (!leadership) return
  leadership.isr = [...isr]
  leadership.pending = null
  const known = keepFollowers(leadership, broker, replicas)
  // `known` omits these two fields if they are empty, so the old values must go first.
  delete leadership.followerEpochs
  delete leadership.followerStarts
  Object.assign(leadership, known)
  advanceHighWatermark(kafka, draft, broker, partition)
}

export function deleteReplica(draft: Draft<DataPlane>, broker: BrokerId, partition: PartitionName): void {
  if (draft.replicas[replicaName(broker, partition)] == null) return
  rejectWaitingProduces(draft, broker, partition)
  recordDeletedReplica(draft, broker, partition)
  draft.replicas[replicaName(broker, partition)] = null
}

/**
 * Whether a broker ignores a change of a partition because its replica is in a failed log directory. If it takes that replica
 * for one of a deleted topic, it forgets it (ReplicaManager.getOrCreatePartition).
 */
export function staysOffline(
  rules: KraftBehaviour,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
  topicId: number | undefined,
): boolean {
  const replica = draft.replicas[replicaName(broker, partition)]
  if (replica?.isOffline !== true) return false
  if (replica.topicId === topicId && !createsOfflineAgain(rules)) return true
  deleteReplica(draft, broker, partition)
  return false
}

/** Before 3.3 (KAFKA-13790), a leader went back to the older ISR, and committed records without the newest member. */
const appliesOlderChange = (rules: KraftBehaviour): boolean => rules.olderChange === "applied"

/** A fix that no release has: a change that a leader knows already does not end its next request for an ISR. */
const skipsKnownChange = (rules: KraftBehaviour): boolean => rules.knownChange === "keepsPending"

/** In 3.7.0 (KAFKA-16234), a broker created an empty replica in another directory. */
const createsOfflineAgain = (rules: KraftBehaviour): boolean => rules.failedDirectory === "createsAgain"
