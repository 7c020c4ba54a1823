import { applyStep, enabledSteps, initialState, type Model, type Step } from "../../engine/index.ts"
import { collectDifferences, type RuleDifference } from "../spec/rule-decisions.ts"

/** A long trace shows the first difference, and the last ones, which are nearest to the violation. */
const lastShown = 2

/** A sentence for each step at which a replaced rule returned another result than the original. A stall also shows the steps that it refuses. */
export function describeRuleDifferences<S extends object>(
  model: Model<S>,
  steps: readonly Step[],
  isStall: boolean,
): readonly string[] {
  let state = initialState(model)
  const sentences = new Map<string, string>()
  const add = (when: string, differences: readonly RuleDifference[]): void => {
    for (const [rule, difference] of new Map(differences.map((one) => [one.rule, one]))) {
      const text = `your ${rule} ${describeResults(difference)}.`
      if (!sentences.has(text)) sentences.set(text, `${when}, ${text}`)
    }
  }
  for (const [index, step] of steps.entries())
    add(
      `In step ${index + 1}`,
      collectDifferences(() => {
        state = applyStep(model, state, step) ?? state
      }),
    )
  if (isStall)
    add(
      "At the end",
      collectDifferences(() => enabledSteps(model, state)),
    )
  return [...sentences.values()].filter((_, index, all) => index === 0 || index >= all.length - lastShown)
}

function describeResults({ result, original, listInputs }: RuleDifference): string {
  const inputs = Object.entries(listInputs()).map(([field, value]) => `${field} ${formatValue(value)}`)
  const results = `returned ${formatValue(result)}, and the original ${formatValue(original)}`
  return inputs.length === 0 ? results : `${results}: ${inputs.join(", ")}`
}

const formatValue = (value: unknown): string => JSON.stringify(value).replaceAll('"', "")
