// Decides whether a violation is a known bug of Kafka or ZooKeeper, or a new one. job.ts asks this for every violation,
// and continues after a known bug with that bug fixed in the model.

import type { SearchFinding } from "../clusters/build.ts"
import { reproduceIn } from "../clusters/reproduce.ts"
import type { SearchContext } from "../context.ts"
import { findCauseByDesign } from "../leniency.ts"
import { dropSteps } from "../shrink/steps.ts"
import { failsWithOriginalRules } from "./control.ts"

/**
 * A violation belongs to a known bug if its steps no longer violate the property once that bug is fixed. Almost any fix
 * derails a long trace, so needless steps are dropped first.
 *
 * A violation that survives all fixes is new, and is returned in the cluster that has them. One that needs both a known
 * bug and a user's rule is blamed on that rule, and is returned without further fixes.
 */
export function blame(
  context: SearchContext,
  found: SearchFinding,
  knownDefects = context.plan.knownDefects,
): SearchFinding & { readonly knownBug?: string } {
  const { build } = context
  const { fixedBugs } = found.spec
  const { property, healing } = found.violation
  // Bugs that are known to violate this property come first. One that only causes stalls explains no safety violation.
  const suspects = knownDefects
    .filter(({ id, onlyStalls }) => !fixedBugs.includes(id) && !(onlyStalls && healing === undefined))
    .toSorted((a, b) => measureLikeness(b.property, property) - measureLikeness(a.property, property))
    .map(({ id }) => id)
  if (suspects.length === 0) return found
  const reproduceWithFixes = (finding: SearchFinding, ids: readonly string[]) =>
    reproduceIn(build, finding, { fixedBugs: [...fixedBugs, ...ids] })
  const whole = reproduceWithFixes(found, suspects)
  if (whole !== undefined) return whole
  // Fixes can derail any trace, and that must not turn a loss by design into a bug.
  const cluster = context.plan.leniency && build(found.spec)
  if (cluster && findCauseByDesign(context.plan, cluster, found.violation)) return found
  const short = dropSteps(context, found)
  const remaining = reproduceWithFixes(short, suspects)
  if (remaining !== undefined) return remaining
  const isRemovedBy = (ids: readonly string[]): boolean => reproduceWithFixes(short, ids) === undefined
  // The fixes are added in order, and the one with which the violation disappears is blamed.
  const knownBug = suspects[findShortestPrefix(suspects, isRemovedBy) - 1] as string
  // The bug is to blame only if the original rules fail too. If that test was stopped early, it is no evidence against
  // the user's rule.
  const isKnown = failsWithOriginalRules(context, short, knownBug) || context.shouldStop()
  return isKnown ? { ...short, knownBug } : short
}

/** A bug that takes an acknowledged record from a replica is also the likeliest cause of its loss. */
const measureLikeness = (ofBug: string, violated: string): number =>
  ofBug === violated ? 2 : Number([ofBug, violated].every((name) => name.includes("acknowledged-records")))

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
