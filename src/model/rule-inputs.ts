/** What a server knows when it applies one of the `Rules`. All of it is plain data. Servers are numbered from 1. */

/** What the leader of a partition knows. An end offset is that of the next record. */
export interface HighWatermarkInput {
  /** Such as `orders-0`. */
  readonly partition: string
  readonly leader: number
  readonly leaderEpoch: number
  /** The leader's log end offset when its epoch started. */
  readonly leaderEpochStartOffset: number
  /** In the order of the assignment, including the leader. */
  readonly replicas: readonly number[]
  /** The ISR that the controller has confirmed, including the leader. */
  readonly isr: readonly number[]
  /** The ISR and the replicas that a pending change adds to it. */
  readonly maximalIsr: readonly number[]
  readonly minInsyncReplicas: number
  readonly logStartOffset: number
  readonly logEndOffset: number
  readonly highWatermark: number
  /** By replica, including the leader. For a follower it is the offset of its last fetch, and null before the first one. */
  readonly logEndOffsets: Readonly<Record<number, number | null>>
}

export interface AcknowledgeInput extends HighWatermarkInput {
  /** The offset of the record. A replica has the record if its log end offset is larger. */
  readonly offset: number
}

export interface JoinIsrInput extends HighWatermarkInput {
  readonly follower: number
  /** The follower's log end offset. */
  readonly fetchOffset: number
  /** Whether the leader's metadata says that the follower is alive. With KRaft: neither fenced nor shutting down. */
  readonly isEligible: boolean
}

/** If several followers leave in one change, `isr` and `maximalIsr` already lack those that the rule has let go. */
export interface LeaveIsrInput extends HighWatermarkInput {
  /** A member of the ISR. If a reassignment has removed its replica, it has no entry in `logEndOffsets`. */
  readonly follower: number
  /** Whether replica.lag.time.max.ms has passed since a fetch last showed that the follower had caught up. */
  readonly isLagTimeExceeded: boolean
  /** Whether a fetch of the follower waits for the leader (KIP-501). One that is on its way over a working link counts too. */
  readonly hasPendingFetch: boolean
}

/** What the controller knows of a partition. It does not know the logs. */
export interface ElectLeaderInput {
  readonly partition: string
  /** `first`: the partition is new. `failover`: it has no leader that can stay. `preferred`: its first replica should lead. */
  readonly election: "first" | "failover" | "preferred"
  /** The leader until now. */
  readonly leader: number | null
  readonly leaderEpoch: number
  /** In the order of the assignment. At the end of a reassignment, the target replicas. */
  readonly replicas: readonly number[]
  /** It can include brokers that are not active. */
  readonly isr: readonly number[]
  /** The eligible leader replicas of KIP-966. Empty without that feature. */
  readonly elr: readonly number[]
  /** The last leader of a partition that has none. Null without KIP-966. */
  readonly lastKnownLeader: number | null
  /** The partition's brokers that can lead: they are alive, not fenced and not shutting down. */
  readonly activeBrokers: readonly number[]
  /** Whether unclean.leader.election.enable or an administrator allows an unclean election. */
  readonly isUncleanAllowed: boolean
}

/** What a follower knows. */
export interface TruncateInput {
  readonly partition: string
  readonly follower: number
  /**
   * - `newLeaderEpoch`: it starts to follow in a leader epoch, and has not asked the leader anything yet.
   * - `epochEnd`: the leader has said where the follower's last epoch ends, usually because the logs diverge.
   * - `outOfRange`: its fetch was out of range, and the leader's log is shorter.
   */
  readonly reason: "newLeaderEpoch" | "epochEnd" | "outOfRange"
  readonly leaderEpoch: number
  readonly logStartOffset: number
  readonly logEndOffset: number
  readonly highWatermark: number
  /** Its leader epoch cache, the oldest first. */
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[]
  /** With `epochEnd`: the leader's latest epoch that is not above the follower's last one, if it knows one. Otherwise null. */
  readonly leaderEpochEnd: { readonly epoch: number; readonly endOffset: number } | null
  /** Null, except with `outOfRange`. */
  readonly leaderLogEndOffset: number | null
}

/** What a KRaft controller knows when a candidate asks for its vote. It has already moved to the candidate's epoch. */
export interface KraftVoteInput {
  readonly voter: number
  readonly candidate: number
  readonly voters: readonly number[]
  readonly epoch: number
  /** A pre-vote (KIP-996) binds nobody. */
  readonly isPreVote: boolean
  readonly role: "unattached" | "prospective" | "candidate" | "leader" | "follower" | "resigned"
  /** Its vote in this epoch. */
  readonly votedFor: number | null
  /** The leader of this epoch, if it knows one. */
  readonly leader: number | null
  readonly hasFetchedFromLeader: boolean
  /** The last record of its own log. */
  readonly lastRecord: { readonly epoch: number; readonly offset: number }
  readonly candidateLastRecord: { readonly epoch: number; readonly offset: number }
}

/** A vote in ZooKeeper's leader election: the proposed leader, with its current epoch and its last zxid. */
export interface ZabVote {
  readonly leader: number
  readonly epoch: number
  /** The epoch times 1,000,000, plus a counter. So a later transaction has a larger zxid. */
  readonly zxid: number
}

export interface ZabVoteInput {
  readonly received: ZabVote
  /** The server's vote until now. */
  readonly current: ZabVote
}

export interface ElectionQuorumInput {
  readonly candidate: number
  /** All voters, without observers. */
  readonly voters: readonly number[]
  /** The voters that support the candidate, including its own vote. */
  readonly votes: readonly number[]
}

export interface CommitQuorumInput {
  readonly leader: number
  /** All voters, without observers. */
  readonly voters: readonly number[]
  /** The voters that have the write in their logs. The leader counts like any other. */
  readonly acks: readonly number[]
}
