import type { FinishedRun } from "../../core/finished-run.ts"
import type { LockProperty } from "../types.ts"
import type { LeaderOverlap } from "./overlaps.ts"

export interface LockViolation {
  readonly property: LockProperty
  readonly message: string
  readonly mustRepeat: boolean
  /** What violates `one-leader`. */
  readonly overlap?: LeaderOverlap
}

/** Why a run has not passed. */
export interface LockFinding extends Pick<FinishedRun, "undecided"> {
  readonly violation?: LockViolation | undefined
}

export const newUndecidedFinding = (cause: string, message: string): LockFinding => ({ undecided: { cause, message } })
