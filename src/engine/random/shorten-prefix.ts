import type { Model, Step } from "../model.ts"
import { compareGuards, compareStep } from "./differences.ts"
import { followSteps, type RunPath } from "./path.ts"

/** Removes the faults and requests that a difference does not need, and with them the steps that depend on them. */
export function shortenPrefix<S extends object>(
  changed: Model<S>,
  original: Model<S>,
  prefix: readonly Step[],
  signature: string,
): readonly Step[] {
  const events = changed.actions.filter(({ kind }) => kind === "fault" || kind === "workload").map(({ name }) => name)

  function endsInDifference({ steps, states }: RunPath<S>): boolean {
    const last = steps.at(-1)
    const state = states.at(-1) as S
    if (signature.endsWith("is disabled")) return compareGuards(changed, original, state).includes(signature)
    return last !== undefined && compareStep(original, states.at(-2) as S, last, state) === signature
  }

  let best = followSteps(changed, prefix)
  if (!endsInDifference(best)) return prefix
  for (let index = best.steps.length - 1; index >= 0; index -= 1) {
    if (!events.includes((best.steps[index] as Step).action)) continue
    const rest = followSteps(changed, best.steps.slice(index + 1), best.states[index])
    const shorter: RunPath<S> = {
      steps: [...best.steps.slice(0, index), ...rest.steps],
      states: [...best.states.slice(0, index), ...rest.states],
    }
    if (endsInDifference(shorter)) best = shorter
  }
  return best.steps
}
