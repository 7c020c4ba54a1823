import type { Where } from "../../engine/index.ts"

/**
 * Explains the counterexample to a `leadsTo` property, which says that one condition is always followed by another.
 * Only its `where` has `waitingSinceStep`, the step from which the run waits in vain, and `member` says who waits.
 * Undefined for any other trace.
 */
export function describeEndlessWait({ waitingSinceStep, member }: Where, hasLoop: boolean): string | undefined {
  if (typeof waitingSinceStep !== "number") return undefined
  const since = waitingSinceStep === 0 ? "at the start" : `at step ${waitingSinceStep}`
  const why = hasLoop
    ? "The loop is fair, so it can repeat forever."
    : "No fair step is left, so the run can stop here."
  const whose = member === undefined ? "" : ` of ${typeof member === "string" ? member : JSON.stringify(member)}`
  return `The wait${whose} begins ${since}, and never ends. ${why}`
}
