/** A fix of the model can make steps of an older trace impossible. They are replaced, if the trace then still has its violation. */

import type { Model, Step } from "../../../engine/index.ts"
import { applyStep, initialState } from "../../../engine/walk.ts"
import type { FormerSteps } from "../../spec/system.ts"

interface Upgrade {
  readonly steps: readonly Step[]
  readonly notes: readonly string[]
}

/**
 * `model` is that of the trace without overrides. `replace` is the model's function that gives the steps which stand for
 * a refused one. All but the last of those may be impossible.
 */
export function upgradeSteps(
  model: Model<object>,
  written: readonly Step[],
  replace: FormerSteps<object>,
  violatesProperty: (steps: readonly Step[]) => boolean,
): Upgrade {
  const upgrade = replaceRefusedSteps(model, written, replace)
  if (upgrade.notes.length === 0 || violatesProperty(upgrade.steps)) return upgrade
  const note =
    "If an earlier version of Quorate wrote this trace, it rests on a mistake of that model: see CHANGELOG.md."
  return { steps: written, notes: [note] }
}

/** Stops at a refused step that no version allowed. */
function replaceRefusedSteps(model: Model<object>, written: Upgrade["steps"], replace: FormerSteps<object>): Upgrade {
  const steps: Step[] = []
  const notes: string[] = []
  let state = initialState(model)
  const take = (step: Step): boolean => {
    const after = applyStep(model, state, step)
    if (after !== undefined) steps.push(step)
    state = after ?? state
    return after !== undefined
  }
  for (const [index, step] of written.entries()) {
    if (take(step)) continue
    const taken = steps.length
    const others = replace(state, step)
    const isReplaced = others !== undefined && (others.map(take).at(-1) ?? true)
    if (!isReplaced) return { steps: [...steps.slice(0, taken), ...written.slice(index)], notes }
    const names = steps.slice(taken).map(({ action }) => action)
    const instead = names.length === 0 ? "is left out" : `is replaced by ${names.join(", ")}`
    notes.push(
      `Step ${index + 1} of the file (${step.action}) ${instead}. Only earlier versions of Quorate allowed it there.`,
    )
  }
  return { steps, notes }
}
