import type { BrokerId } from "../../broker/index.ts"

/** A partition as the metadata log has it (PartitionRegistration). */
export interface PartitionRegistration {
  /** During a reassignment these are the new replicas, followed by those to be removed. */
  readonly replicas: readonly BrokerId[]
  readonly adding: readonly BrokerId[]
  readonly removing: readonly BrokerId[]
  readonly isr: readonly BrokerId[]
  /** Eligible leader replicas: brokers outside the ISR that have all acknowledged records (KIP-966). */
  readonly elr: readonly BrokerId[]
  /** Who led last, if nobody leads now and the cluster has eligible leader replicas. */
  readonly lastLeader: BrokerId | null
  readonly leader: BrokerId | null
  readonly leaderEpoch: number
  readonly partitionEpoch: number
  /** Whether the leader was elected uncleanly and has not reported that it has recovered. */
  readonly isRecovering: boolean
}
