import type { BrokerBehaviour } from "../config.ts"

/** Before KAFKA-7415 a leader recorded the start of its epoch only with its first record. */
export const recordsEpochOnFirstAppend = ({ epochStart }: BrokerBehaviour): boolean => epochStart === "onFirstAppend"

/** A fix that no release has: a leader that has missed an epoch forgets the positions of its followers (`missed-epoch`). */
export const forgetsPositions = ({ followerPositions }: BrokerBehaviour, epochBefore: number, epoch: number): boolean =>
  followerPositions === "forgotten" && epochBefore + 1 !== epoch

/** A mutant: the high watermark does not wait for a broker that a pending change adds to the ISR. */
export const ignoresPendingMembers = ({ highWatermark }: BrokerBehaviour): boolean => highWatermark === "committedIsr"

/** A mutant: the high watermark follows the smallest log end downwards too. */
export const letsHighWatermarkFall = ({ highWatermark }: BrokerBehaviour): boolean => highWatermark === "minimum"

/** A mutant: acks=all does not require min.insync.replicas. */
export const ignoresMinInsyncReplicas = ({ minInsyncReplicasCheck }: BrokerBehaviour): boolean =>
  minInsyncReplicasCheck === "off"

/** Before KAFKA-15583 the high watermark advanced with an ISR of any size. */
export const advancesBelowMinIsr = (behaviour: BrokerBehaviour): boolean =>
  behaviour.highWatermarkBelowMinIsr === "moves" || ignoresMinInsyncReplicas(behaviour)

/** Before KAFKA-15583 acks=all required min.insync.replicas even of a topic with fewer replicas. */
export const requiresMoreThanExist = ({ minInsyncReplicasLimit }: BrokerBehaviour): boolean =>
  minInsyncReplicasLimit === "asConfigured"

/** A mutant: the leader rejects a batch that it has already, instead of acknowledging it. */
export const refusesDuplicates = ({ duplicateSequence }: BrokerBehaviour): boolean => duplicateSequence === "outOfOrder"

/** A fix that no release has: a lower min.insync.replicas commits the records that have waited for a larger ISR (`hidden-records`). */
export const commitsAtLowerMinIsr = ({ lowerMinIsr }: BrokerBehaviour): boolean => lowerMinIsr === "atOnce"
