import type { Where } from "../../src/engine/index.ts"
import { type BrokerId, replicaName, type Stored, topicOf } from "../../src/model/broker/index.ts"
import {
  brokersWithDisk,
  copyOf,
  isCreatedUnnoticed,
  isRewritten,
  type KafkaCluster,
  lacksOnlyALeader,
  promisedBelow,
  storedMetadata,
  storedPartitions,
  upBrokers,
} from "./stored-partitions.ts"

/** What brokers and replicas have not repaired after all faults have stopped. */
export function unhealedBrokers(state: KafkaCluster): Where | null {
  const judged = storedPartitions(state).filter(({ partition }) => !isCreatedUnnoticed(state, partition))
  return (
    registrations(state) ??
    partitions(state, judged) ??
    reassignments(state, judged) ??
    strays(state) ??
    leaderless(state, judged)
  )
}

function registrations(state: KafkaCluster): Where | null {
  const { brokers } = storedMetadata(state)
  const missing = upBrokers(state).find((broker) => brokers[broker] === undefined)
  return missing === undefined ? null : { what: "a broker is not registered", broker: missing }
}

/**
 * Each partition has a leader, and all live replicas are in sync with it. There is one exception. If a controller dies
 * after it has stored that a replica is not to be added after all, and before it has removed it, no other controller
 * knows of that replica. It can stay in the ISR. If it was the leader, the partition gets no other one.
 */
function partitions(state: KafkaCluster, judged: readonly Stored[]): Where | null {
  for (const stored of judged) {
    const up = brokersWithDisk(state, stored)
    const { partition, leader, isr, replicas, isBeingDeleted } = stored
    if (isBeingDeleted || (leader !== null && !replicas.includes(leader))) continue
    if (!isr.some((broker) => up.includes(broker) && replicas.includes(broker))) {
      if (leader !== null && !up.includes(leader)) return { what: "a dead leader", partition, leader, isr }
      continue
    }
    if (leader === null || !up.includes(leader)) return { what: "a partition without a leader", partition, leader, isr }
    if (missesItsIsr(state, stored, leader)) continue
    const behind = replicas.find((broker) => up.includes(broker) && !isInSync(state, stored, leader, broker))
    const removed = isr.find((broker) => !copyOf(state, stored, leader)?.replicas.includes(broker))
    if (removed !== undefined) return { what: "an ISR outside the replicas", partition, broker: removed, isr, replicas }
    if (behind !== undefined) return { what: "a living replica out of sync", partition, broker: behind, leader, isr }
  }
  return null
}

/** A partition whose replicas all run needs a leader, even if none of them is in the ISR (KAFKA-14424). */
function leaderless(state: KafkaCluster, judged: readonly Stored[]): Where | null {
  const found = judged.find((stored) => lacksOnlyALeader(state, stored))
  if (found === undefined) return null
  const { partition, leader, isr, replicas } = found
  return { what: "a partition without a leader", partition, leader, isr, replicas }
}

/**
 * Whether a leader waits for a new leader epoch, because the controller has stored its ISR and answered that it has not.
 * All releases with AlterPartition and ZooKeeper let it wait (`leaders-know-their-isr`).
 */
const missesItsIsr = (state: KafkaCluster, stored: Stored, leader: BrokerId): boolean =>
  state.history.unseenIsrs?.includes(`${stored.topicId}/${stored.partition}/${stored.leaderEpoch}`) === true &&
  copyOf(state, stored, leader)?.leadership?.pending != null

/**
 * A reassignment is complete once the new replicas are in sync with a leader. Topics that are being deleted are
 * ignored.
 */
function reassignments(state: KafkaCluster, judged: readonly Stored[]): Where | null {
  for (const stored of judged) {
    const { partition, leader, replicas, target, isBeingDeleted } = stored
    if (isBeingDeleted || (leader !== null && missesItsIsr(state, stored, leader))) continue
    const up = brokersWithDisk(state, { partition })
    const isDue = leader !== null && up.includes(leader) && target.every((broker) => up.includes(broker))
    if (replicas.length > target.length && isDue)
      return { what: "a reassignment left unfinished", partition, replicas, target }
  }
  return null
}

/**
 * A removed replica is stopped, unless its broker was down when the controller sent the request. No controller sends it
 * again.
 */
function strays(state: KafkaCluster): Where | null {
  for (const stored of storedPartitions(state)) {
    if (stored.isBeingDeleted) continue
    const others = upBrokers(state).filter((broker) => !stored.replicas.includes(broker))
    for (const broker of others) {
      const copy = copyOf(state, stored, broker)
      const isStray = copy !== null && (copy.leadership !== null || copy.fetcher !== null)
      if (isStray && !state.history.unstopped.includes(replicaName(broker, stored.partition)))
        return { what: "a stray replica", partition: stored.partition, broker, replicas: stored.replicas }
    }
  }
  return null
}

/** Whether the ISR is too small for the high watermark to advance (KAFKA-15583). */
function isBelowMinIsr(state: KafkaCluster, { partition, isr, replicas }: Stored): boolean {
  const { minInsyncReplicas = 1 } = storedMetadata(state).topics[topicOf(partition)] ?? {}
  return isr.length < Math.min(minInsyncReplicas, replicas.length)
}

/**
 * Whether a replica is in the ISR, in the stored epoch and in its role, with the same log and high watermark as the
 * leader. If a leader has lost records and appends others in the same epoch, nothing distinguishes the two, and the
 * logs can differ from there on.
 */
function isInSync(state: KafkaCluster, stored: Stored, leader: BrokerId, broker: BrokerId): boolean {
  const [replica, leaderReplica] = [copyOf(state, stored, broker), copyOf(state, stored, leader)]
  if (!replica || !leaderReplica || !stored.isr.includes(broker) || replica.leaderEpoch !== stored.leaderEpoch)
    return false
  if ((replica.leadership !== null) !== (broker === leader)) return false
  if (replica.highWatermark !== leaderReplica.highWatermark || replica.log.length !== leaderReplica.log.length)
    return false
  if (leaderReplica.highWatermark < leaderReplica.log.length && !isBelowMinIsr(state, stored)) return false
  const end = isRewritten(state, stored) ? promisedBelow(state, stored) : replica.log.length
  const start = Math.max(replica.logStart, leaderReplica.logStart)
  return replica.log.slice(start, end).every((entry, index) => {
    const other = leaderReplica.log[start + index]
    return other?.value === entry?.value && other?.epoch === entry?.epoch
  })
}
