import type { ClusterShape, LockstepMove, RecordedRound } from "../../../src/driver/instance/recording.ts"

/** One move on real servers, and the cluster that the model expects after it. */
export interface PlannedMove {
  /** The step of the trace that the move stands for, counted from 1. Null for a move before or after its steps. */
  readonly step: number | null
  readonly move: LockstepMove
  /** Absent where the model has no such state, as while the start state is being built. */
  readonly expected?: ReproductionRound
  /** Whether a paused broker still has its session, or had it until this move. The cluster then cannot settle. */
  readonly isInPause?: boolean
  /** Set if the move is empty, and only waits until a paused broker loses its session or leaves an ISR. */
  readonly timer?: { readonly of: "session" | "lag"; readonly broker: number }
}

/** In place of the response to a write that still waits at the end of its round. */
export const stillOpen = "OPEN"

/** `late` has the responses that came in this round for open writes, by record. */
export type ReproductionRound = RecordedRound & { readonly late?: { readonly [record: number]: string } }

/** Describes the violation that some rounds show at their end, such as a lost record. Null if they show none. */
export type SymptomDetector = (rounds: readonly ReproductionRound[]) => string | null

/**
 * All that real servers have to do to show the violation of a trace. `createPlan` makes it from the model alone, and
 * `runPlan` runs it.
 *
 * Invariants:
 * 1. A real cluster can run each move after the moves before it, without hanging.
 * 2. `symptom` finds the violation in the rounds that the model expects.
 * 3. `symptom` reads only rounds, so on real rounds it reports what Kafka did, and not what the model predicted.
 */
export interface ReproductionPlan {
  readonly cluster: ClusterShape
  readonly plannedMoves: readonly PlannedMove[]
  readonly symptom: SymptomDetector
  /**
   * Plans the moves again, with the model's races decided as they were in some real rounds. Undefined if the violation
   * then no longer occurs.
   */
  readonly along?: (rounds: readonly RecordedRound[]) => readonly PlannedMove[] | undefined
  /** Where the plan departs from the trace: rules, settings and steps. */
  readonly notes: readonly string[]
}

/** Why real servers cannot show a trace. */
export interface ReproductionObstacle {
  readonly answer: "cannot-be-staged"
  /** Null if the reason concerns the whole trace. */
  readonly step: number | null
  readonly reason: string
  /** The rules and settings of the trace that the real cluster would not have. */
  readonly notes?: readonly string[]
}

export const newObstacle = (step: number | null, reason: string): ReproductionObstacle => ({
  answer: "cannot-be-staged",
  step,
  reason,
})

export const isObstacle = (found: object): found is ReproductionObstacle => "reason" in found
