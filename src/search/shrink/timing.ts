// The shrinking passes that remove message deliveries from a counterexample. With `prompt`, a model delivers a group of
// messages within the step that sends them, so they need no steps of their own. A model with more such groups is called
// coarser, and its traces are shorter.

import { type Step, shrinkByDroppingEvents } from "../../engine/index.ts"
import { followSteps } from "../../engine/walk.ts"
import { hasOptionalPart } from "../../formats/spec/optional-part.ts"
import { partAt } from "../../support/validate.ts"
import { type ClusterBuilder, type ClusterSpec, requireCluster, type SearchFinding } from "../clusters/build.ts"
import { reproduceIn } from "../clusters/reproduce.ts"
import type { SearchContext } from "../context.ts"
import type { SearchPlan } from "../plan.ts"

/**
 * The same finding in a model in which as many groups of messages as possible arrive at once. What is left are the events, and
 * the messages whose timing matters.
 */
export function deliverPromptly({ plan, build }: SearchContext, found: SearchFinding): SearchFinding {
  let best = found
  for (const group of listPromptGroups(plan)) {
    const prompt = partAt(build(best.spec)?.config, ["prompt"]) as readonly string[]
    if (prompt.includes(group)) continue
    best = reproduceIn(build, best, { settings: { ...best.spec.settings, prompt: [...prompt, group] } }) ?? best
  }
  return best
}

/** The groups of messages that the model can deliver at once. An optional part, such as transactions, has groups of its own. */
function listPromptGroups({ system, config }: SearchPlan): readonly string[] {
  const optional = hasOptionalPart(system, config) ? (system.optionalPart?.promptGroups ?? []) : []
  return [...(system.promptGroups ?? []), ...optional]
}

/** Steps with every delivery that happens within them, so that a model without `prompt` can follow them. */
export function expandSubsteps(build: ClusterBuilder, spec: ClusterSpec, steps: readonly Step[]): readonly Step[] {
  const { model } = requireCluster(build, spec)
  const path = followSteps(model, steps)
  return path.steps.flatMap((step, index): readonly Step[] => {
    // `within` lists the substeps of a step, and is empty if it has none.
    const finer = model.story?.within?.(path.states[index] as object, step) ?? []
    return finer.length === 0 ? [step] : finer
  })
}

/** A counterexample of up to so many steps fits a screen, and shrinks well step by step. */
export const shortLength = 25

/** The states that each attempt of `dropEventsInOrder` may generate in the first round. Each further round doubles them. */
const statesAtFirst = 1_000
const usualRounds = 2

/** A cluster that delivers all groups of messages at once, those that deliver all but one, and last the given cluster. */
export function listCoarserSpecs(plan: SearchPlan, build: ClusterBuilder, spec: ClusterSpec): readonly ClusterSpec[] {
  const own = (partAt(build(spec)?.config, ["prompt"]) ?? []) as readonly string[]
  const slow = listPromptGroups(plan).filter((group) => !own.includes(group))
  const coarser = [slow, ...slow.toReversed().map((late) => slow.filter((group) => group !== late))]
    .filter((groups) => groups.length > 0)
    .map((groups) => ({ ...spec, settings: { ...spec.settings, prompt: [...own, ...groups] } }))
  return [...coarser, spec]
}

/**
 * Shrinks a long counterexample by its faults and requests, and keeps the order of the messages that matter. Most of its steps deliver
 * other messages, so it is tried in the coarser models first.
 */
export function dropEventsInOrder(
  { plan, build, shouldStop }: SearchContext,
  found: SearchFinding,
  rounds = usualRounds,
): SearchFinding {
  let best = found
  const isDone = (): boolean => best.violation.length <= shortLength || shouldStop()
  for (let round = 0; round < rounds && !isDone(); round += 1)
    for (const spec of listCoarserSpecs(plan, build, found.spec)) {
      if (isDone()) break
      const cluster = build(spec)
      const task = cluster && {
        ...cluster,
        violation: best.violation,
        statesMax: statesAtFirst * 2 ** round,
        shouldStop,
      }
      const violation = task && shrinkByDroppingEvents(task, round)
      if (violation !== undefined && violation.length < best.violation.length) best = { spec, violation }
    }
  return best
}
