import type { Draft } from "immer"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import type { PartitionState } from "../messages.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Replica } from "../state.ts"
import { becomeFollower } from "./follower.ts"
import { cancelIsrChange } from "./isr-change.variants.ts"
import { becomeLeader } from "./leader.ts"
import { emptyReplica, setHighWatermark } from "./log.ts"

/**
 * Applies the state of one partition from a LeaderAndIsr request, if its leader epoch is newer than the replica's. If
 * the broker does not know that the leader is alive, it only takes the log into use. A replica that leads then
 * continues leading in its old epoch (ReplicaManager.becomeLeaderOrFollower, makeFollowers). A replica on a failed disk
 * does nothing. `follow` makes the replica a follower. A fault passes a version of it that starts no fetcher.
 */
export function applyPartitionState(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  next: PartitionState,
  follow: typeof becomeFollower = becomeFollower,
): void {
  const name = replicaName(broker, next.partition)
  const replica = draft.replicas[name]
  if (replica && replica.topicId !== next.topicId && !lacksTopicIds(kafka.behaviour)) return
  if (!next.replicas.includes(broker) || replica?.isOffline) return
  if (replica && next.leaderEpoch <= replica.leaderEpoch) return
  if (!replica && refusesToCreate(kafka, draft, broker, next)) return
  const isLeader = next.leader === broker
  const knowsLeader = next.leader !== null && draft.metadata[broker]?.brokers.includes(next.leader)
  if (!isLeader && !knowsLeader) {
    if (!needsLiveLeaderForLog(kafka.behaviour)) takeIntoUse(kafka, draft, broker, next)
    return
  }
  const before = { leader: replica?.leader ?? null, leaderEpoch: replica?.leaderEpoch ?? -1 }
  Object.assign(takeIntoUse(kafka, draft, broker, next), {
    topicId: next.topicId,
    leader: next.leader,
    leaderEpoch: next.leaderEpoch,
    partitionEpoch: next.partitionEpoch,
    replicas: [...next.replicas],
  })
  cancelIsrChange(kafka, draft, broker, next.partition)
  if (isLeader) becomeLeader(kafka, draft, broker, next, before.leaderEpoch)
  else follow(kafka, draft, broker, next, before)
}

/**
 * Creates a log if there is none. An existing log gets the high watermark from the checkpoint on disk
 * (Partition.createLogIfNotExists).
 */
export function takeIntoUse(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  { partition, topicId }: Pick<PartitionState, "partition" | "topicId">,
): Draft<Replica> {
  const name = replicaName(broker, partition)
  const replica = draft.replicas[name] ?? (emptyReplica(topicId) as Draft<Replica>)
  if (!replica.inUse) {
    replica.inUse = true
    setHighWatermark(kafka.behaviour, replica, draft.checkpoints[broker]?.[partition] ?? 0)
  }
  draft.replicas[name] = replica
  return replica
}

/** Before KIP-516 a broker could not tell a new topic from a deleted one of the same name. */
export const lacksTopicIds = ({ topicIds }: BrokerBehaviour): boolean => topicIds === "off"

/** Before KAFKA-1647 a follower did not take its log into use while the leader was dead. */
const needsLiveLeaderForLog = ({ deadLeader }: BrokerBehaviour): boolean => deadLeader === "createsNoLog"

/**
 * Before KAFKA-10314 a broker with a failed disk created no log for a partition that moved to it, because the log could be on that
 * disk. Only partitions in their first epoch counted as new.
 */
const refusesToCreate = (
  { behaviour, partitions }: Kafka,
  { replicas }: Draft<DataPlane>,
  broker: BrokerId,
  { leaderEpoch }: PartitionState,
): boolean =>
  behaviour.movedReplica === "refused" &&
  leaderEpoch > 0 &&
  partitions.some((partition) => replicas[replicaName(broker, partition)]?.isOffline === true)
