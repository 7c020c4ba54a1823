import type { BrokerId } from "../state.ts"

/** The result of an election: the new leader and the new ISR. */
export interface ElectedLeaderAndIsr {
  readonly leader: BrokerId
  readonly isr: readonly BrokerId[]
}

/**
 * Elects a leader for a partition whose leader is dead: the first replica, in the order of the assignment, that is
 * alive and in the ISR. If there is none and unclean election is allowed, the first live replica leads, alone in the
 * ISR. A live member of the ISR prevents that even if it is no replica any more. Null if nobody can lead.
 * Source: Election.leaderForOffline, PartitionStateMachine.collectUncleanLeaderElectionState.
 */
export function offlineElection(
  assignment: readonly BrokerId[],
  isr: readonly BrokerId[],
  isLive: (broker: BrokerId) => boolean,
  isUncleanAllowed: boolean,
): ElectedLeaderAndIsr | null {
  const inSync = assignment.find((broker) => isLive(broker) && isr.includes(broker))
  if (inSync !== undefined) return { leader: inSync, isr: isr.filter(isLive) }
  const any = isUncleanAllowed && !isr.some(isLive) ? assignment.find(isLive) : undefined
  return any === undefined ? null : { leader: any, isr: [any] }
}

/**
 * Gives a partition back to its preferred leader, the first replica of the assignment, if that is alive and in the ISR.
 * The ISR stays the same. Source: Election.leaderForPreferredReplica.
 */
export function preferredElection(
  assignment: readonly BrokerId[],
  isr: readonly BrokerId[],
  isLive: (broker: BrokerId) => boolean,
): ElectedLeaderAndIsr | null {
  const preferred = assignment[0]
  return preferred !== undefined && isLive(preferred) && isr.includes(preferred) ? { leader: preferred, isr } : null
}

/**
 * Elects a leader for a partition whose replicas change: the first target replica that is alive and in the ISR. The ISR
 * stays the same.
 * Source: Election.leaderForReassign.
 */
export function reassignElection(
  target: readonly BrokerId[],
  isr: readonly BrokerId[],
  isLive: (broker: BrokerId) => boolean,
): ElectedLeaderAndIsr | null {
  const leader = target.find((broker) => isLive(broker) && isr.includes(broker))
  return leader === undefined ? null : { leader, isr }
}

/**
 * Moves a partition away from a broker that is shutting down. The new leader is the first replica, in the order of the
 * assignment, that is alive, in the ISR and not shutting down. All brokers that are shutting down leave the ISR. Null
 * if nobody can lead.
 * Source: Election.leaderForControlledShutdown,
 * PartitionLeaderElectionAlgorithms.controlledShutdownPartitionLeaderElection.
 */
export function controlledShutdownElection(
  assignment: readonly BrokerId[],
  isr: readonly BrokerId[],
  isLive: (broker: BrokerId) => boolean,
  isStopping: (broker: BrokerId) => boolean,
): ElectedLeaderAndIsr | null {
  const staying = isr.filter((broker) => !isStopping(broker))
  const leader = assignment.find((broker) => staying.includes(broker) && isLive(broker))
  return leader === undefined ? null : { leader, isr: staying }
}

/**
 * Elects the first leader of a new partition: its first live replica. All live replicas are in the ISR.
 * Source: PartitionStateMachine.initializeLeaderAndIsrForPartitions.
 */
export function firstElection(
  assignment: readonly BrokerId[],
  isLive: (broker: BrokerId) => boolean,
): ElectedLeaderAndIsr | null {
  const isr = assignment.filter(isLive)
  const leader = isr[0]
  return leader === undefined ? null : { leader, isr }
}
