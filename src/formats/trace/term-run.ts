/**
 * Runs the example of a glossary term. The term lists a few external events, and after each one the model runs its
 * protocol steps until it settles, or until the action that the event names in `until` is possible.
 */
import { runFairly } from "../../engine/healing.ts"
import { enabledSteps, initialState, type Model, replay, type Step } from "../../engine/index.ts"
import { inputError } from "../../support/problem.ts"
import { readPlainConfiguration } from "../spec/configuration.ts"
import type { System } from "../spec/system.ts"
import type { ExplainedTerm } from "../spec/terms.ts"

/** More than any of these runs takes to come to rest. */
const stepsMax = 5_000

/** The model of a term's run, and its steps. Fails with BAD_SPEC where an event is not possible. */
export function runTermExample(
  term: ExplainedTerm,
  systems: readonly System[],
): { readonly model: Model<object>; readonly steps: readonly Step[] } {
  const { document, events } = term
  const system = systems.find(({ name }) => name === term.model)
  if (system === undefined)
    throw inputError("BAD_SPEC", document.file, [
      { ...document.place(["model"]), says: `model: there is no ${term.model}` },
    ])
  const model = system.model(readPlainConfiguration(document, system, {}))
  const own = model.actions.filter(({ kind }) => kind === "protocol")
  const steps: Step[] = []
  // The protocol settles before the example begins. The action of the first event is held back, because it may be a
  // protocol step that would otherwise have happened already.
  const start = runFairly(
    own.filter(({ name }) => name !== events[0]?.action),
    initialState(model),
    stepsMax,
  ).state
  let state = start
  for (const [index, { action, choice, until }] of events.entries()) {
    const run = replay({ ...model, initial: state }, [{ action, choice }])
    if (run.kind === "refused")
      throw inputError("BAD_SPEC", document.file, [
        { ...document.place(["events", index]), says: `events: ${action} is not possible there: ${run.refusal.why}` },
      ])
    const isPossible = (now: object): boolean => enabledSteps(model, now).some((step) => step.action === until)
    const rest = runFairly(own, run.states[1] ?? state, stepsMax, until === undefined ? {} : { until: isPossible })
    steps.push({ action, choice }, ...rest.steps.map((step) => ({ action: step.action, choice: step.choice })))
    state = rest.state
  }
  return { model: { ...model, initial: start }, steps }
}
