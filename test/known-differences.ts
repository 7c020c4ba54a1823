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
export const knownDifferences: readonly KnownDifference[] = []
