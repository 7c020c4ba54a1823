import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import { epochsWith } from "../decisions/leader-epochs.ts"
import { recordMissedEntries } from "../fault-history.ts"
import type { PartitionState } from "../messages.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Leadership } from "../state.ts"
import { advanceHighWatermark } from "./high-watermark.ts"
import { forgetsPositions, recordsEpochOnFirstAppend } from "./leader.variants.ts"
import { logEnd } from "./log.ts"

/**
 * Makes a replica the leader of a new epoch. It records where the epoch starts and takes the stored ISR. The positions,
 * broker epochs and log start offsets of its followers are unknown, unless it still has them from an earlier epoch that
 * it led (Partition.makeLeader). `epochBefore` is the leader epoch that the replica knew until now.
 */
export function becomeLeader(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  next: PartitionState,
  epochBefore: number,
): void {
  const replica = draft.replicas[replicaName(broker, next.partition)]
  if (!replica) return
  const before = replica.leadership
  const remembered = forgetsPositions(kafka.behaviour, epochBefore, next.leaderEpoch) ? null : before
  if (!recordsEpochOnFirstAppend(kafka.behaviour))
    replica.epochs = epochsWith(replica.epochs, next.leaderEpoch, logEnd(replica))
  replica.leadership = {
    controllerEpoch: next.controllerEpoch,
    isr: [...next.isr],
    pending: null,
    startOffset: logEnd(replica),
    ...keepFollowers(remembered, broker, next.replicas),
    // Produce requests that wait for their acknowledgement stay in the purgatory.
    waiting: before?.waiting ?? [],
  }
  replica.fetcher = null
  // The properties of transactions need to know which records and markers a fault has kept from this leader.
  // The cluster of `quorate serve` checks no property.
  if (kafka.transactions !== null && !kafka.isServed) recordMissedEntries(draft, next.partition, replica)
  advanceHighWatermark(kafka, draft, broker, next.partition)
}

/** What a leader still knows of its followers after a change of the partition. It forgets those that are no replicas any more. */
export function keepFollowers(
  before: Leadership | null,
  leader: BrokerId,
  replicas: readonly BrokerId[],
): Pick<Leadership, "followers" | "followerEpochs" | "followerStarts"> {
  const others = replicas.filter((other) => other !== leader)
  const followers = Object.fromEntries(others.map((other) => [other, before?.followers[other] ?? null]))
  const [epochs = [], starts = []] = [before?.followerEpochs, before?.followerStarts].map((known = {}) =>
    Object.entries(known).filter(([other]) => other in followers),
  )
  return {
    followers,
    ...(epochs.length > 0 && { followerEpochs: Object.fromEntries(epochs) }),
    ...(starts.length > 0 && { followerStarts: Object.fromEntries(starts) }),
  }
}
