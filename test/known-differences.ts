/** A round of a stored tape after which the model differs from Kafka, and why that stays. */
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
    tape: "kafka-3.9.1-zookeeper-recreated-topic.jsonl",
    topic: "t31",
    round: 16,
    is: "state after create: isr",
    because:
      "The topic is deleted during a reassignment while a replica is paused, and is created again with that broker as " +
      "its leader. The model drops the followers from the ISR, and Kafka does not. The cause is not known.",
  },
]
