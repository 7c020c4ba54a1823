import { withoutUnbudgetedActions } from "../../budgets.ts"
import { hasEvents } from "../../strategies.ts"
import type { ModelWalk } from "../walk/walk.ts"
import { generateChainRun } from "./chains.ts"
import { generateEventRun } from "./events.ts"
import type { OnTried, RandomSource } from "./picker.ts"
import { generateRaceRun } from "./races.ts"
import type { RunPlan } from "./run-plan.ts"
import { newPicker } from "./strategy.ts"

/** Begins one run by its strategy. The result chooses each next step in the present state of the walk, or undefined to end the run. */
export function newStepSource<S extends object>(
  { model, checker: { endings }, strategy, focus = {} }: RunPlan<S>,
  walk: ModelWalk<S>,
  random: RandomSource,
  onTried: OnTried<S>,
): () => number | undefined {
  const { actions } = withoutUnbudgetedActions(model)
  if (!hasEvents(strategy)) {
    const pick = newPicker(actions, strategy, random, onTried)
    return () => pick(walk)
  }
  const generate = { events: generateEventRun, races: focus.added ? generateChainRun : generateRaceRun }[strategy]
  const steps = generate(walk, { actions, random, onTried, endings, focus })
  return () => steps.next().value
}
