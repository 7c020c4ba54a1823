import { shorten } from "../../engine/index.ts"
import { partAt } from "../../support/validate.ts"
import type { SearchFinding } from "../clusters/build.ts"
import type { BlameContext } from "../known-bugs/blame.ts"
import type { SearchPlan } from "../plan.ts"
import { listPromptGroups } from "./timing.ts"

/** A counterexample of up to so many steps fits a screen, and shrinks well step by step. */
export const shortLength = 25

/** The states that each timing may make in the first round. Each further round doubles them. */
const statesAtFirst = 1_000

/**
 * Shrinks a long counterexample by its faults and requests. Most of its steps deliver messages whose timing does not matter. So it
 * is tried in models that deliver all groups of messages at once, or all but one, and last in its own model.
 */
export function shrinkByEvents(
  plan: SearchPlan,
  { build, shouldStop }: BlameContext,
  found: SearchFinding,
  rounds: number,
): SearchFinding {
  const own = (partAt(build(found.spec)?.config, ["prompt"]) ?? []) as readonly string[]
  const slow = listPromptGroups(plan).filter((group) => !own.includes(group))
  const timings = [slow, ...slow.toReversed().map((late) => slow.filter((group) => group !== late)), []]
  let best = found
  const isDone = (): boolean => best.violation.length <= shortLength || shouldStop()
  for (let round = 0; round < rounds && !isDone(); round += 1)
    for (const groups of new Map(timings.map((one) => [one.join(), one])).values()) {
      if (isDone()) break
      const settings = { ...found.spec.settings, prompt: [...own, ...groups] }
      const spec = groups.length === 0 ? found.spec : { ...found.spec, settings }
      const cluster = build(spec)
      const options = { how: "events", seed: round, statesMax: statesAtFirst * 2 ** round, shouldStop } as const
      const violation = cluster && shorten(cluster.model, cluster.properties, best.violation, options)
      if (violation !== undefined && violation.length < best.violation.length) best = { spec, violation }
    }
  return best
}
