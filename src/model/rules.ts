import type {
  AcknowledgeInput,
  CommitQuorumInput,
  ElectionQuorumInput,
  ElectLeaderInput,
  HighWatermarkInput,
  JoinIsrInput,
  KraftVoteInput,
  LeaveIsrInput,
  TruncateInput,
  ZabVoteInput,
} from "./rule-inputs.ts"

/** A pure function that makes a decision in place of a server. `original` is the decision of the configured release. */
export type ReplacedRule<Input, Result> = (input: Input, original: (input: Input) => Result) => Result

/** `reject` responds with NOT_ENOUGH_REPLICAS_AFTER_APPEND. */
export type AcknowledgeResult = "acknowledge" | "wait" | "reject"

/**
 * The decisions of the protocols that a function can replace.
 *
 * @example
 * export const rules: Rules = { kraftCommitQuorum: ({ acks }) => acks.length >= 2 }
 */
export interface Rules {
  /** A leader's new high watermark. */
  readonly highWatermark?: ReplacedRule<HighWatermarkInput, number>
  /** What a leader does with a write that waits with acks=all. */
  readonly acknowledge?: ReplacedRule<AcknowledgeInput, AcknowledgeResult>
  /** Whether a leader proposes to add a follower to the ISR. */
  readonly joinIsr?: ReplacedRule<JoinIsrInput, boolean>
  /**
   * Whether a leader proposes to remove a follower from the ISR. The controller removes fenced brokers regardless.
   * A removal before the lag time is exceeded spends no budget. It is a step of its own, so the follower's next fetch
   * may arrive first, and always does with `prompt: [fetches]`.
   */
  readonly leaveIsr?: ReplacedRule<LeaveIsrInput, boolean>
  /** The replica that the controller elects, or null for none. A leader from outside the ISR is alone in the new ISR. */
  readonly electLeader?: ReplacedRule<ElectLeaderInput, number | null>
  /** The offset to which a follower truncates its log. `logEndOffset` keeps all records. */
  readonly truncate?: ReplacedRule<TruncateInput, number>
  /** Whether a KRaft controller grants a vote or a pre-vote. */
  readonly kraftVote?: ReplacedRule<KraftVoteInput, boolean>
  /** Whether these votes or pre-votes are enough for a KRaft candidate. */
  readonly kraftElectionQuorum?: ReplacedRule<ElectionQuorumInput, boolean>
  /** Whether these voters are enough to commit a metadata record. */
  readonly kraftCommitQuorum?: ReplacedRule<CommitQuorumInput, boolean>
  /** Whether a ZooKeeper server changes its vote to the one that it has received. */
  readonly zabVote?: ReplacedRule<ZabVoteInput, boolean>
  /** Whether these servers are enough to elect a ZooKeeper leader, and to establish its epoch. */
  readonly zabElectionQuorum?: ReplacedRule<ElectionQuorumInput, boolean>
  /** Whether these servers are enough to commit a ZooKeeper transaction. */
  readonly zabCommitQuorum?: ReplacedRule<CommitQuorumInput, boolean>
}

/** What the controller also knows. With it, a rule can tell that a response is from before a broker's restart. */
export interface ExtendedElectLeaderInput extends ElectLeaderInput {
  /** The broker epoch of each registered broker. */
  readonly brokerEpochs: Readonly<Record<number, number>>
}

/** The rules of a module with its own state, which each receives as its third argument. */
export type ExtendedRules<Own> = {
  readonly [Name in keyof Rules]: NonNullable<Rules[Name]> extends ReplacedRule<infer Input, infer Result>
    ? (
        input: Name extends "electLeader" ? ExtendedElectLeaderInput : Input,
        original: (input: Input) => Result,
        own: Readonly<Own>,
      ) => Result
    : never
}
