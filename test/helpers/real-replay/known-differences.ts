/** A round of a stored recording after which the model differs from Kafka, and why that stays. */
export interface KnownDifference {
  /** Its path in `spec/tapes`. */
  readonly tape: string
  readonly topic: string | null
  /** Counted from 1, as in the output of `npm run lockstep`. */
  readonly round: number
  /** The signature of the difference. */
  readonly is: string
  readonly because: string
}

/** Any other difference fails the tests, and so does an entry that is no longer true. */
export const knownDifferences: readonly KnownDifference[] = [
  {
    tape: "kafka-4.1.0-kraft-6102.jsonl.gz",
    topic: "t8",
    round: 26,
    is: "state after start-empty: leader, isr, replicas, adding, removing, elr, logs, end",
    because:
      "It seems to need two races in one round: a disk report before the unfencing, and one follower before another. A schedule has one.",
  },
]
