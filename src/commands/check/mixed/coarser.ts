import { replay, type Step } from "../../../engine/index.ts"
import { hasOptionalPart } from "../../../formats/spec/optional-part.ts"
import { partAt } from "../../../support/validate.ts"
import { movedTo } from "./blame.ts"
import type { Plan } from "./plan.ts"
import type { Finding, Subjects } from "./subjects.ts"

/**
 * The same finding in a model in which as many groups of messages as possible arrive at once. What is left are the events, and
 * the messages whose timing matters.
 */
export function withPromptMessages(plan: Plan, subjects: Subjects, found: Finding): Finding {
  let best = found
  for (const group of promptGroupsOf(plan)) {
    const prompt = partAt(subjects(best.variation)?.config, ["prompt"]) as readonly string[]
    if (prompt.includes(group)) continue
    best = movedTo(subjects, best, { settings: { ...best.variation.settings, prompt: [...prompt, group] } }) ?? best
  }
  return best
}

/** The groups of messages that the model can deliver at once. */
export function promptGroupsOf({ system, config }: Plan): readonly string[] {
  const optional = hasOptionalPart(system, config) ? (system.optionalPart?.promptGroups ?? []) : []
  return [...(system.promptGroups ?? []), ...optional]
}

/** The steps of a finding with every delivery that happens within them, so that a model without `prompt` can follow them. */
export function finerSteps(subjects: Subjects, { variation, violation: { steps } }: Finding): readonly Step[] {
  const model = subjects(variation)?.model
  if (model === undefined) return steps
  const { states } = replay(model, steps)
  return steps.flatMap((step, index): readonly Step[] => {
    const finer = model.story?.within?.(states[index] as object, step) ?? []
    return finer.length === 0 ? [step] : finer
  })
}
