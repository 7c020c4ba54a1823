import type { Io } from "../io.ts"

/** When the work of `judge` must end. */
export interface StopConditions {
  /** For the checkers. */
  readonly shouldStop: () => boolean
  /** For reading. That may go on a little longer, because an explanation and a page read the history again. */
  readonly isOverdue: () => boolean
  /** What stops the work, as the start of a sentence. */
  readonly cause: () => string
}

const graceSeconds = 0.3

/** `budget` is in seconds from now. */
export function newStopConditions(io: Io, budget = Number.POSITIVE_INFINITY): StopConditions {
  let end = io.now() + budget
  function secondsOver(): number {
    const now = io.now()
    if (now < end && io.isInterrupted()) end = now
    return now - end
  }
  return {
    shouldStop: () => secondsOver() >= 0,
    isOverdue: () => secondsOver() >= graceSeconds,
    cause: () => (io.isInterrupted() ? "The command was interrupted" : "The budget ran out"),
  }
}
