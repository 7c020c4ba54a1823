// Replays a counterexample leniently in another model. The search uses it to ask whether a violation survives a change,
// such as the fix of a known bug or a smaller cluster.

import { checkFairRun, checkLeadsToRun } from "../../exhaustive/confirm.ts"
import { heal, runFairly } from "../../healing.ts"
import type { EnabledStep, Model, Step } from "../../model.ts"
import type { Property } from "../../property.ts"
import { checkAfterHealing, newCheckerFor } from "../../property-checker.ts"
import type { Violation } from "../../report.ts"
import { createViolation } from "../../violation.ts"
import { findEnabledStep, initialState, take } from "../../walk.ts"
import { defaults } from "../run-setup.ts"

/** Steps of the protocol that may run so that one rejected step becomes possible. */
const detourMax = 12

/**
 * Follows a violation in a model that may differ from the one in which it was found. Returns how the same property is violated there,
 * if it does. A step that is not possible is left out. If that violates nothing, the protocol may first run a few steps to make it
 * possible: a changed rule often only asks for one more message.
 */
export function retrace<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  found: Pick<Violation, "property" | "steps" | "healing" | "loop" | "unsettledAfter">,
): Violation | undefined {
  const { property, steps, healing = [], loop = [], unsettledAfter } = found
  const checker = newCheckerFor(properties, property)
  const protocol = model.actions.filter(({ kind }) => kind === "protocol")
  let wasRefused = false

  /** The steps to take for one step of the trace: itself, a detour that ends with it, or none. */
  function wayTo(state: S, step: Step, mayDetour: boolean): readonly EnabledStep<S>[] {
    const direct = findEnabledStep(model, state, step)
    if (direct !== undefined) return [direct]
    wasRefused = true
    if (!mayDetour) return []
    const detour = runFairly(protocol, state, detourMax, {
      until: (seen) => findEnabledStep(model, seen, step) !== undefined,
    })
    const last = findEnabledStep(model, detour.state, step)
    return last === undefined ? [] : [...detour.steps, last]
  }

  function follow(mayDetour: boolean): Violation | undefined {
    const taken: Step[] = []
    let state = initialState(model)
    let broken = checker.ofState(state)
    for (const step of steps) {
      if (broken !== null) break
      for (const one of wayTo(state, step, mayDetour)) {
        if (broken !== null) break
        const before = state
        state = take(before, one)
        taken.push(one)
        broken = checker.ofStep(before, state, one)
      }
    }
    if (broken !== null) return createViolation(broken, taken, { shortest: null })
    const ended = checkAfterHealing(checker, (ending) => heal(model, state, defaults.healingStepsMax, ending))
    if (ended !== null) return createViolation(ended.broken, taken, { shortest: null, healed: ended.healed })
    // An exhaustive search heals in every fair order, and the fixed one may be harmless.
    // So the violation's own `healing` and `loop` (the steps that repeat forever) are tried last.
    const settled = properties.find(({ name }) => name === property)
    const waiting = settled?.kind === "leadsTo" ? checkLeadsToRun(model, settled, { steps: taken, loop }) : null
    if (waiting !== null)
      return {
        ...createViolation({ property, where: waiting }, taken, { shortest: null }),
        ...(loop.length > 0 && { loop }),
      }
    // A healing that was cut off has thousands of steps, and is no fair run, because it neither ends nor repeats.
    const isFairRun = settled?.kind === "afterHealing" && (unsettledAfter === undefined || loop.length > 0)
    const where = isFairRun ? checkFairRun(model, settled, state, { healing, loop }) : null
    if (where === null) return undefined
    return {
      ...createViolation({ property, where }, taken, { shortest: null }),
      healing,
      ...(loop.length > 0 && { loop }),
    }
  }

  return follow(false) ?? (wasRefused ? follow(true) : undefined)
}
