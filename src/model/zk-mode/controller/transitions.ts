/**
 * Computes the leader and ISR that each partition should have in the ZooKeeper mode. A transition is the write that
 * replaces a stored partition state, on condition of its version. Transitions are derived from the controller's cache,
 * and computing them changes nothing.
 *
 * Kafka leaves some partitions as they are, which the cache records: `unelected` partitions wait for a later event
 * before an election, `leftAlone` brokers stay in ISRs although they are dead, and the state of a `notCreated`
 * partition exists although the controller believes that it failed to create it.
 */

import { controlledShutdownElection, firstElection, offlineElection } from "../../broker/decisions/leader-election.ts"
import { indexOf, topicOf } from "../../broker/names.ts"
import { findAssigned } from "../../broker/partition-ids.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import { isEligible, viewForPartition } from "./context.ts"
import { electLeader } from "./elect-leader.ts"
import type { PartitionTransition, StoredPartition, ZkController } from "./state.ts"
import { isTracked } from "./untracked-replicas.ts"

type LeaderAndIsr = Pick<StoredPartition, "leader" | "isr">

/**
 * The partition states that the controller has to write, given the brokers that it believes to be alive. A new
 * partition gets its first leader, a partition whose leader is dead gets another one, and dead brokers leave the ISR.
 * Partitions that a later controller has written are left alone (PartitionStateMachine,
 * ReplicaStateMachine.removeReplicasFromIsr).
 */
export function planTransitions(kafka: ZkKafka, controller: ZkController): PartitionTransition[] {
  return kafka.partitions.flatMap((partition) => {
    const topic = controller.topics[topicOf(partition)]
    const assignment = findAssigned(topic, indexOf(partition))
    if (!assignment || controller.deletions[topicOf(partition)] !== undefined) return []
    return planTransition(kafka, viewForPartition(controller, partition), partition, assignment) ?? []
  })
}

function planTransition(
  kafka: ZkKafka,
  controller: ZkController,
  partition: PartitionName,
  assignment: readonly BrokerId[],
): PartitionTransition | null {
  const stored = controller.states[partition]
  if (!stored) {
    if (controller.notCreated?.includes(partition) || controller.unelected?.[partition]) return null
    const isActive = (broker: BrokerId) => isEligible(controller, broker)
    const first = electLeader(kafka, controller, (replicas, _, isLive) => firstElection(replicas, isLive), {
      partition,
      election: "first",
      replicas: assignment,
      stored: { leader: null, leaderEpoch: 0, isr: assignment.filter(isActive) },
      isActive,
    })
    if (first === null) return null
    return { partition, next: { ...first, leaderEpoch: 0, controllerEpoch: controller.epoch }, expected: null }
  }
  if (stored.controllerEpoch > controller.epoch) return null
  const after = nextLeaderAndIsr(kafka, controller, partition, withoutAbandoned(kafka, stored, assignment), assignment)
  // The last member stays in the ISR when it shuts down, but the state is written all the same.
  const isRewritten = controller.lastInIsr?.[partition] === stored.version
  const isSame = after.leader === stored.leader && after.isr.length === stored.isr.length && !isRewritten
  if ((isSame || controller.failsReplicaChanges) && !isElection(controller, { partition, next: after })) return null
  return { partition, next: stateInNewEpoch(kafka, controller, stored, after), expected: stored.version }
}

/**
 * Whether a partition gets a leader, which may be one that has returned. All other transitions take replicas out of the
 * ISR. `offlineLeaders` are brokers that are still stored as leaders, but whose partitions count as leaderless.
 */
export function isElection(
  controller: ZkController,
  { partition, next: { leader } }: { readonly partition: PartitionName; readonly next: LeaderAndIsr },
): boolean {
  if (leader === null) return false
  const hasReturned = controller.offlineLeaders?.includes(leader) === true && isEligible(controller, leader)
  return hasReturned || leader !== controller.states[partition]?.leader
}

/** The state to store for a new leader and ISR. Every change by a controller raises the leader epoch. */
export function stateInNewEpoch(
  kafka: ZkKafka,
  controller: Pick<ZkController, "epoch">,
  stored: StoredPartition,
  after: LeaderAndIsr,
): PartitionTransition["next"] {
  const leaderEpoch = stored.leaderEpoch + (keepsLeaderEpoch(kafka) ? 0 : 1)
  return { leader: after.leader, isr: [...after.isr], leaderEpoch, controllerEpoch: controller.epoch }
}

/** The leader and ISR after some replicas have gone offline. The last member of the ISR always stays. */
export function withoutReplicas({ leader, isr }: LeaderAndIsr, replicas: readonly BrokerId[]): LeaderAndIsr {
  const staying = isr.filter((broker) => !replicas.includes(broker))
  return {
    leader: leader !== null && replicas.includes(leader) ? null : leader,
    isr: staying.length > 0 ? staying : isr.slice(-1),
  }
}

/**
 * The leader and ISR of a partition without the brokers that are dead or shutting down. `leaving` is the broker whose
 * controlled shutdown the controller is handling.
 */
function nextLeaderAndIsr(
  kafka: ZkKafka,
  controller: ZkController,
  partition: PartitionName,
  stored: StoredPartition,
  assignment: readonly BrokerId[],
): LeaderAndIsr {
  const { leader, isr } = stored
  const isLive = (broker: BrokerId) => controller.live[broker] !== undefined
  const leaving = controller.leaving?.broker
  const isPostponed = controller.unelected?.[partition] !== undefined
  if (leader === null && isPostponed)
    return withoutReplicas(
      stored,
      assignment.filter((broker) => broker === leaving),
    )
  const isOffline = leader === null || !isLive(leader) || (controller.offlineLeaders?.includes(leader) && !isPostponed)
  const successor = isOffline ? electForOffline(kafka, controller, partition, stored, assignment) : null
  if (successor !== null) return successor
  if (leader === null || !isLive(leader)) return withoutDeadLeader(kafka, controller, partition, stored)
  const staying = isr.filter((broker) => stays(controller, partition, broker))
  if (leader !== leaving) return { leader, isr: staying.filter((broker) => broker !== leaving) }
  // The leader is shutting down. Every broker that cannot lead counts as stopping here, so dead brokers leave the ISR in the same
  // write.
  const handOver: typeof offlineElection = (replicas, members, canLead) =>
    controlledShutdownElection(replicas, members, canLead, (broker) => !canLead(broker))
  const isActive = (broker: BrokerId) => isEligible(controller, broker)
  const elected = electLeader(kafka, controller, handOver, {
    partition,
    election: "failover",
    replicas: assignment,
    stored,
    isActive,
  })
  return elected ?? { leader, isr: staying }
}

/** The election for a partition that counts as having no leader. It removes all dead brokers from the ISR. */
function electForOffline(
  kafka: ZkKafka,
  controller: ZkController,
  partition: PartitionName,
  stored: StoredPartition,
  assignment: readonly BrokerId[],
): LeaderAndIsr | null {
  return electLeader(kafka, controller, offlineElection, {
    partition,
    election: "failover",
    replicas: assignment,
    stored,
    isActive: (broker) => isEligible(controller, broker),
    isUncleanAllowed: isUncleanAllowed(kafka, controller, partition),
  })
}

/** If nobody can be elected, the partition has no leader and its ISR keeps at least one member. */
function withoutDeadLeader(
  kafka: ZkKafka,
  controller: ZkController,
  partition: PartitionName,
  { leader, isr }: StoredPartition,
): LeaderAndIsr {
  const staying = isr.filter((broker) => stays(controller, partition, broker))
  const keepsLeader = keepsDeadLeader(kafka) || (leader !== null && stays(controller, partition, leader))
  const last = emptiesIsr(kafka, isUncleanAllowed(kafka, controller, partition)) ? [] : isr.slice(-1)
  return { leader: keepsLeader ? leader : null, isr: staying.length > 0 ? staying : last }
}

/** Whether the topic's settings, as the controller knows them, let a replica outside the ISR lead. */
export function isUncleanAllowed(kafka: ZkKafka, controller: ZkController, partition: PartitionName): boolean {
  const topic = topicOf(partition)
  return (
    controller.uncleanTopics?.includes(topic) ??
    kafka.topicConfigs[topic]?.uncleanElection ??
    kafka.behaviour.uncleanElection === "on"
  )
}

/**
 * Whether a broker stays in the ISR without an election: it is alive, or it is a dead one that the controller leaves
 * alone.
 */
const stays = (controller: ZkController, partition: PartitionName, broker: BrokerId): boolean =>
  controller.live[broker] !== undefined ||
  controller.leftAlone?.includes(broker) === true ||
  !isTracked(controller, partition, broker)

/** A fix that no release has: brokers that are no replicas neither lead nor stay in the ISR, if a replica is in it. */
function withoutAbandoned(
  { behaviour }: ZkKafka,
  stored: StoredPartition,
  assignment: readonly BrokerId[],
): StoredPartition {
  const isr = stored.isr.filter((broker) => assignment.includes(broker))
  if (isr.length === stored.isr.length || isr.length === 0 || behaviour.strayReplicas === "kept") return stored
  return { ...stored, isr, leader: isr.find((broker) => broker === stored.leader) ?? null }
}

/** A mutant: two leaders can have the same epoch. */
const keepsLeaderEpoch = ({ behaviour }: ZkKafka): boolean => behaviour.electionEpoch === "kept"

/** A mutant: a dead leader that no replica can replace stays the leader. */
const keepsDeadLeader = ({ behaviour }: ZkKafka): boolean => behaviour.offlineLeader === "kept"

/** The last member left the ISR too: always before KAFKA-1028, and with unclean elections before 1.1 (KAFKA-5083). */
const emptiesIsr = ({ behaviour }: ZkKafka, isUnclean: boolean): boolean =>
  behaviour.offlineIsr === "emptied" || (behaviour.offlineIsr === "emptiedIfUnclean" && isUnclean)
