import { isEnabled, stepsOf, take } from "../engine/walk.ts"
import { invariant } from "../support/errors.ts"
import type { Driver, Situation } from "./driver.ts"

/**
 * Takes the first possible step of an action whose choice has these values. Undefined where there is none: the cluster
 * refuses it, or it has happened already.
 */
export function applyEvent(
  { model }: Driver,
  situation: Situation,
  action: string,
  wanted: Readonly<Record<string, unknown>>,
): Situation | undefined {
  const definition = model.actions.find(({ name }) => name === action)
  invariant(definition, `no action ${action}`)
  const { state } = situation
  for (const step of stepsOf(definition, state)) {
    const choice = step.choice as Readonly<Record<string, unknown>>
    if (Object.entries(wanted).every(([key, value]) => choice[key] === value) && isEnabled(state, step))
      return { ...situation, state: take(state, step), trail: { from: state, steps: [step], before: situation.trail } }
  }
  return undefined
}
