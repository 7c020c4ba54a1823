import { toCanonicalJson } from "../../engine/data.ts"
import { type Action, applyStep, enabledSteps, initialState, type Model } from "../../engine/index.ts"
import { isRecord } from "../../support/collections.ts"

const stepsMost = 500

/** Examples of an action's choices. Those that depend on the state come from a short run, which takes the rarest action first. */
export function sampleChoices({ choices }: Action<object>, model: Model<object>): readonly unknown[] {
  if (typeof choices !== "function") return choices
  const taken = new Map<string, number>()
  let state: object | undefined = initialState(model)
  for (let count = 0; count < stepsMost && state !== undefined; count += 1) {
    const found = [...choices(state)]
    if (found.length > 0) return found
    const times = ({ action }: { readonly action: string }): number => taken.get(action) ?? 0
    const [step] = enabledSteps(model, state).sort((a, b) => times(a) - times(b))
    if (step === undefined) break
    taken.set(step.action, times(step) + 1)
    state = applyStep(model, state, step)
  }
  return []
}

/** A field of an action's choices. */
export interface ChoiceField {
  readonly name: string
  /** Examples: larger sizes and other settings give more. */
  readonly values: readonly unknown[]
  /** Whether some choices do not have it. */
  readonly isOptional: boolean
}

/** The fields of an action, given its choices in several configurations. Values come from the first one that has the field. */
export function collectFields(lists: readonly (readonly unknown[])[]): readonly ChoiceField[] {
  const records = lists.map((choices) => choices.filter(isRecord))
  return [...new Set(records.flat().flatMap((choice) => Object.keys(choice)))].map((name) => {
    const first = records.find((choices) => choices.some((choice) => name in choice)) ?? []
    const values = first.filter((choice) => name in choice).map((choice) => choice[name])
    return {
      name,
      values: [...new Map(values.map((value) => [toCanonicalJson(value), value])).values()],
      isOptional: records.flat().some((choice) => !(name in choice)),
    }
  })
}
