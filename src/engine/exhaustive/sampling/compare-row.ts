// Tests the memos on one state: the enabled steps, the successors and the property results of its row must equal those
// of plain execution. A difference means that the model's code depends on something besides the values in the state.

import { QuorateError } from "../../../support/errors.ts"
import { isOutside } from "../../constraint.ts"
import { isObject, sameData } from "../../data.ts"
import type { RowModel } from "../../memo/row-model.ts"
import type { EnabledStep } from "../../model.ts"
import type { Always } from "../../property.ts"
import { isViolatedOrReached, locateViolation } from "../../property-checker.ts"
import { enabledSteps, take } from "../../walk.ts"
import type { RowOutcome } from "./row-outcome.ts"

/** A plain state, and the row that stands for it. */
export interface StateWithRow<S> {
  readonly state: S
  readonly row: Int32Array
}

/** Runs the model's own code on the plain state, and returns its successors. Fails with BAD_MODEL where the row's outcome differs. */
export function compareRow<S extends object>(
  rowModel: RowModel<S>,
  stateTests: readonly Always<S>[],
  { state, row }: StateWithRow<S>,
  { findings, isLast, transitions }: RowOutcome<S>,
): readonly (StateWithRow<S> & { readonly step: EnabledStep<S> })[] {
  const { model, stateOf, stepProperties } = rowModel

  function mismatchError(what: string, ...pairs: readonly StateWithRow<S>[]): QuorateError {
    const places = [{ state, row }, ...pairs].flatMap((one) => findReordered(one.state, stateOf(one.row), []))
    const rule = "It may depend only on the values in the state and its choice"
    const advice =
      places.length > 0
        ? `${rule}, and not on the order of the keys of ${[...new Set(places)].join(" or ")}, which differs between equal states. Sort the keys, or use an array`
        : `${rule}: not on a variable outside, on the order of keys, or on whether two objects are the same (===)`
    return new QuorateError("BAD_MODEL", `model ${model.name}: ${what}. ${advice}`)
  }
  const stepError = ({ action, choice }: EnabledStep<S>, what: string): QuorateError =>
    mismatchError(`action ${action} at ${JSON.stringify(choice)} ${what}`)

  for (const [index, test] of stateTests.entries())
    if ((locateViolation(test, () => test.broken(state)) !== null) !== findings.includes(index))
      throw mismatchError(`property ${test.name} gives different results for equal states`)
  const steps = isLast || isOutside(model, state) ? [] : enabledSteps(model, state)
  const isSame = (a: EnabledStep<S>, b?: EnabledStep<S>): boolean =>
    a.action === b?.action && sameData(a.choice, b.choice)
  if (steps.length !== transitions.length || !steps.every((step, at) => isSame(step, transitions[at]?.step))) {
    const cached = transitions.map(({ step }) => step)
    const all = [...steps, ...cached]
    const odd = all.find((one) => ![steps, cached].every((some) => some.some((other) => isSame(one, other))))
    throw stepError(odd ?? (all[0] as EnabledStep<S>), "is enabled in only one of two equal states")
  }
  return transitions.map((transition, at) => {
    const step = steps[at] as EnabledStep<S>
    const next = { state: take(state, step), row: transition.row, step }
    if (!sameData(next.state, stateOf(next.row))) throw stepError(step, "does different things in equal states")
    for (const [index, property] of stepProperties.entries()) {
      const isInRows = transition.findings.includes(index)
      // With `components`, a property gets views, for which `before.peers === after.peers` is never true. So rows may rightly differ
      // from plain states here, and only a violation that the rows have missed is an error.
      if (model.components !== undefined && (isInRows || property.kind === "sometimes")) continue
      if (isViolatedOrReached(property, state, next.state, step) !== isInRows)
        throw mismatchError(`property ${property.name} gives different results for equal steps of ${step.action}`, next)
    }
    return next
  })
}

/** The places at which two equal values list their keys in different orders. */
function findReordered(one: unknown, other: unknown, path: readonly string[]): readonly string[] {
  if (!isObject(one) || !isObject(other)) return []
  const names = Object.keys(one)
  const here = path.length === 0 || sameData(names, Object.keys(other)) ? [] : [path.join(".")]
  return [
    ...here,
    ...names.flatMap((name) => findReordered(Reflect.get(one, name), Reflect.get(other, name), [...path, name])),
  ]
}
