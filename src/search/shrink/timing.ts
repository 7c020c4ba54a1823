import { replay, type Step } from "../../engine/index.ts"
import { hasOptionalPart } from "../../formats/spec/optional-part.ts"
import { partAt } from "../../support/validate.ts"
import type { ClusterBuilder, SearchFinding } from "../clusters/build.ts"
import { reproduceIn } from "../known-bugs/blame.ts"
import type { SearchPlan } from "../plan.ts"

/**
 * The same finding in a model in which as many groups of messages as possible arrive at once. What is left are the events, and
 * the messages whose timing matters.
 */
export function withPromptMessages(plan: SearchPlan, build: ClusterBuilder, found: SearchFinding): SearchFinding {
  let best = found
  for (const group of listPromptGroups(plan)) {
    const prompt = partAt(build(best.spec)?.config, ["prompt"]) as readonly string[]
    if (prompt.includes(group)) continue
    best = reproduceIn(build, best, { settings: { ...best.spec.settings, prompt: [...prompt, group] } }) ?? best
  }
  return best
}

/** The groups of messages that the model can deliver at once. */
export function listPromptGroups({ system, config }: SearchPlan): readonly string[] {
  const optional = hasOptionalPart(system, config) ? (system.optionalPart?.promptGroups ?? []) : []
  return [...(system.promptGroups ?? []), ...optional]
}

/** The steps of a finding with every delivery that happens within them, so that a model without `prompt` can follow them. */
export function expandSubsteps(build: ClusterBuilder, { spec, violation: { steps } }: SearchFinding): readonly Step[] {
  const model = build(spec)?.model
  if (model === undefined) return steps
  const { states } = replay(model, steps)
  return steps.flatMap((step, index): readonly Step[] => {
    const finer = model.story?.within?.(states[index] as object, step) ?? []
    return finer.length === 0 ? [step] : finer
  })
}
