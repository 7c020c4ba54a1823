import type { MemberOffset } from "../entries.ts"

/** The consumer of one instance of the application. It has the number of that instance's producer, and ends with it. */
export interface InputConsumer {
  /** The last generation of the group that it knows. */
  readonly generation: number
  /** Whether it believes that it owns the input partition. */
  readonly isOwner: boolean
  /** The next input that a poll returns. Null until it has fetched the committed offset. */
  readonly position: number | null
  /** The input that the last poll has returned, until the application is done with it. */
  readonly input: number | null
  /** With auto commit: whether its position has moved since its last commit. */
  readonly hasMoved: boolean
  /** The leader epoch of the newest coordinator that has answered it. Only with `offsetFetch: noOlderCoordinator`. */
  readonly coordinatorEpoch?: number
}

/** A record of the group coordinator's log, by its place. No other record has the same. */
interface CommitRecord {
  readonly at: number
  readonly leaderEpoch: number
  /** The offset that it commits. */
  readonly offset: number
}

/** Facts about the group that no process knows. */
export interface InputGroupHistory {
  /** How often each input has been processed outside a transaction. */
  readonly processed: Readonly<Record<number, number>>
  /** Of the commits that were answered with success, the last one in the log. */
  readonly acknowledged: CommitRecord | null
  /** The last commit outside a transaction that has ended in an error. */
  readonly failed: MemberOffset | null
}

export const noGroupHistory: InputGroupHistory = { processed: {}, acknowledged: null, failed: null }

/** A member that has no partition. */
export const unassigned = (generation: number): InputConsumer => ({
  generation,
  isOwner: false,
  position: null,
  input: null,
  hasMoved: false,
})
