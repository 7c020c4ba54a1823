/**
 * For a counterexample with a user's own rules: replays the steps, and says where a replaced rule has decided
 * differently from the original, and on which input. A stall is a liveness violation, in which the rule may matter
 * because of a step that it prevents.
 */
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
  const stepsByText = new Map<string, number[]>()
  for (const [index, step] of steps.entries()) {
    const differences = collectDifferences(() => {
      state = applyStep(model, state, step) ?? state
    })
    for (const text of describeEachRule(differences))
      stepsByText.set(text, [...(stepsByText.get(text) ?? []), index + 1])
  }
  const refusals = isStall ? describeEachRule(collectDifferences(() => enabledSteps(model, state))) : []
  const sentences = [
    ...[...stepsByText].map(([text, numbers]) => `In ${formatSteps(numbers)}, ${text}`),
    ...refusals.filter((text) => !stepsByText.has(text)).map((text) => `At the end, ${text}`),
  ]
  return sentences.filter((_, index) => index === 0 || index >= sentences.length - lastShown)
}

/** A step can call a rule several times. The last call is the one that it acts on. */
const describeEachRule = (differences: readonly RuleDifference[]): readonly string[] =>
  [...new Map(differences.map((one) => [one.rule, one])).values()].map(
    (one) => `your ${one.rule} ${describeResults(one)}.`,
  )

const formatSteps = ([first, ...later]: readonly number[]): string =>
  later.length === 0 ? `step ${first}` : `steps ${first}${later.length > 1 ? ", …" : ""} and ${later.at(-1)}`

function describeResults({ result, original, listInputs }: RuleDifference): string {
  const inputs = Object.entries(listInputs()).map(([field, value]) => `${field} ${formatValue(value)}`)
  const results = `returned ${formatValue(result)}, and the original ${formatValue(original)}`
  return inputs.length === 0 ? results : `${results}: ${inputs.join(", ")}`
}

const formatValue = (value: unknown): string => JSON.stringify(value).replaceAll('"', "")
