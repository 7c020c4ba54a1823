import { heal } from "../../engine/healing.ts"
import type { Model, Step } from "../../engine/index.ts"
import { healingStepsMax } from "../../formats/trace/judge.ts"
import { healingMax } from "../../formats/trace/timeline.ts"
import { vocabularies } from "../../incidents/events/vocabularies.ts"
import type { DrivenState } from "../../incidents/language/vocabulary.ts"
import { settleSimulation, startSimulation } from "../../incidents/run/apply-event.ts"
import type { PageModel } from "./judge.ts"

/** What happens after faults and users have stopped. Of a system that never settles, only the first steps are kept. */
export interface Settling {
  readonly steps: readonly Step[]
  readonly isSettled: boolean
}

/** A model with events settles as it does after an event of an incident. Any other heals as it does in a search. */
export function settle(on: PageModel, state: object): Settling {
  const { steps, isSettled } = runOn(on, state)
  const kept = isSettled ? steps : steps.slice(0, healingMax)
  return { steps: kept.map(({ action, choice }) => ({ action, choice })), isSettled }
}

function runOn({ system, model, page }: PageModel, state: object): Settling {
  // Only a model with events has a vocabulary.
  const vocabulary = vocabularies.get(system.name)
  if (vocabulary === undefined) {
    const { steps, settled } = heal(model, state, healingStepsMax)
    return { steps, isSettled: settled }
  }
  // `startSimulation` only supplies an empty cluster of an incident, whose state the reader's replaces.
  const setup = { model: model as Model<DrivenState>, config: page.model.config, vocabulary, unsupported: {} }
  const { steps, isUnsettled } = settleSimulation({ ...startSimulation(setup).after, state: state as DrivenState })
  return { steps, isSettled: !isUnsettled }
}
