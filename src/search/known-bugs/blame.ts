import type { SearchFinding } from "../clusters/build.ts"
import { reproduceIn } from "../clusters/reproduce.ts"
import type { SearchContext } from "../context.ts"
import { dropSteps } from "../shrink/steps.ts"
import { failsWithOriginalRules } from "./control.ts"

/**
 * A violation belongs to a known bug if the fix of that bug removes it. Almost any fix derails a long trace,
 * so the trace loses its needless steps first. A violation of no bug is returned with the fixes of all suspects. One that needs
 * both a known bug and a user's rule belongs to that rule, and is returned without further fixes.
 */
export function blame(
  context: SearchContext,
  found: SearchFinding,
  knownDefects = context.plan.knownDefects,
): SearchFinding & { readonly knownBug?: string } {
  const { build } = context
  const { fixedBugs } = found.spec
  const { property, healing } = found.violation
  const suspects = knownDefects
    .filter(({ id, onlyStalls }) => !fixedBugs.includes(id) && !(onlyStalls && healing === undefined))
    .toSorted((a, b) => Number(b.property === property) - Number(a.property === property))
    .map(({ id }) => id)
  if (suspects.length === 0) return found
  const reproduceWithFixes = (finding: SearchFinding, ids: readonly string[]) =>
    reproduceIn(build, finding, { fixedBugs: [...fixedBugs, ...ids] })
  const whole = reproduceWithFixes(found, suspects)
  if (whole !== undefined) return whole
  const short = dropSteps(context, found)
  const remaining = reproduceWithFixes(short, suspects)
  if (remaining !== undefined) return remaining
  const isRemovedBy = (ids: readonly string[]): boolean => reproduceWithFixes(short, ids) === undefined
  const knownBug = suspects[findShortestPrefix(suspects, isRemovedBy) - 1] as string
  // A control that was cut short is no evidence against the user's rule.
  const isKnown = failsWithOriginalRules(context, short, knownBug) || context.shouldStop()
  return isKnown ? { ...short, knownBug } : short
}

/**
 * The length of the shortest prefix that is enough, given that the whole list is. Each try builds a model, and the likeliest suspects
 * come first. So the prefix doubles until it is enough, and only then is the range halved.
 */
export function findShortestPrefix(suspects: readonly string[], isEnough: (ids: readonly string[]) => boolean): number {
  let [cleared, enough] = [0, suspects.length]
  while (cleared + 1 < enough) {
    const length = Math.min(Math.max(1, 2 * cleared), (cleared + enough) >> 1)
    if (isEnough(suspects.slice(0, length))) enough = length
    else cleared = length
  }
  return enough
}
