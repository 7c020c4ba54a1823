// Decides whether a violation is a known bug of Kafka or ZooKeeper, or a new one. job.ts asks this for every violation,
// and continues after a known bug with that bug fixed in the model.

import { isAmong, type Violation } from "../../engine/index.ts"
import type { KnownBug } from "../../formats/spec/known-bugs.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import type { SearchFinding } from "../clusters/build.ts"
import { reproduceIn } from "../clusters/reproduce.ts"
import type { SearchContext } from "../context.ts"
import { findCauseByDesign } from "../leniency.ts"
import type { SearchPlan } from "../plan.ts"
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
  knownBugs = context.plan.knownBugs,
): SearchFinding & { readonly knownBug?: string } {
  const { build } = context
  const { fixedBugs } = found.spec
  const suspects = rankSuspects(context.plan, knownBugs, found.violation).filter((id) => !fixedBugs.includes(id))
  if (suspects.length === 0) return found
  const reproduceWithFixes = (finding: SearchFinding, ids: readonly string[]) =>
    reproduceIn(build, finding, { fixedBugs: [...fixedBugs, ...ids] })
  const whole = reproduceWithFixes(found, suspects)
  if (whole !== undefined) return whole
  // A fix can derail a trace that does not need its bug. So a violation that a setting or a fault explains is never
  // blamed on a bug.
  const cluster = context.plan.leniency && build(found.spec)
  if (cluster && findCauseByDesign(context.plan, cluster, found.violation)) return found
  const short = dropSteps(context, found)
  const remaining = reproduceWithFixes(short, suspects)
  if (remaining !== undefined) return remaining
  const isRemovedBy = (ids: readonly string[]): boolean => reproduceWithFixes(short, ids) === undefined
  // The fixes are added in order, and the one with which the violation disappears is blamed.
  const knownBug = suspects[findShortestPrefix(suspects, isRemovedBy) - 1] as string
  // With a changed rule, the bug is to blame only if the original rules fail too. If that test was stopped early, it is
  // no evidence against the user's rule.
  const isKnown = failsWithOriginalRules(context, short, knownBug) || context.shouldStop()
  return isKnown ? { ...short, knownBug } : short
}

/**
 * The ids of the bugs that may explain a violation, the likeliest first. The order matters, because a fix can derail a
 * trace that does not need its bug. A bug that is known for a stall comes last for a violation of safety, and one that
 * only causes stalls explains none. Among equals, one that no release fixes comes first, because no upgrade then helps.
 */
export function rankSuspects(
  { system, config }: Pick<SearchPlan, "system" | "config">,
  bugs: readonly KnownBug[],
  { property, healing }: Pick<Violation, "property" | "healing">,
): readonly string[] {
  const isStall = healing !== undefined
  const ofStalls = isStall ? [] : propertiesByName(system, config).filter(({ kind }) => kind === "afterHealing")
  function measureLikeness({ property: ofBug }: KnownBug): number {
    if (ofBug === property) return 2
    // A bug that takes an acknowledged record from a replica is also the likeliest cause of its loss.
    if ([ofBug, property].every((name) => name.includes("acknowledged-records"))) return 1
    return ofStalls.some((one) => isAmong(one, [ofBug])) ? -1 : 0
  }
  return bugs
    .filter(({ onlyStalls }) => isStall || !onlyStalls)
    .toSorted((a, b) => measureLikeness(b) - measureLikeness(a) || Number(!b.fixedIn) - Number(!a.fixedIn))
    .map(({ id }) => id)
}

/**
 * The length of the shortest prefix that is enough, given that the whole list is. Each try builds a model, and the
 * likeliest suspects come first. So the prefix doubles until it is enough, and only then is the range halved. `cleared`
 * is the longest length that is known to be too short.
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
