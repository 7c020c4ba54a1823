// Follows transitions on unpacked rows, outside the hot loops. Its main job is to turn a stored path into the steps of
// a counterexample: the search keeps only the parent and the ordinal of each state, so the steps must be found again.

import { invariant, QuorateError } from "../../../support/errors.ts"
import type { RowModel } from "../../memo/row-model.ts"
import type { Transitions } from "../../memo/transitions.ts"
import type { EnabledStep } from "../../model.ts"
import type { Canonicaliser } from "./canon.ts"

/** The row after a transition. */
export function rowAfter<S extends object>(
  { transitions, catalogue }: RowModel<S>,
  row: Int32Array,
  transition: number,
): Int32Array {
  const next = new Int32Array(Math.max(row.length, catalogue.slots.length))
  next.set(row)
  applyTransition(transitions, transition, next)
  return next
}

/** Changes a row that has room for all components. Returns whether it differs now. */
export function applyTransition<S>({ from, written }: Transitions<S>, transition: number, row: Int32Array): boolean {
  let differs = false
  for (let at = from.all[transition] as number; at < (from.all[transition + 1] as number); at += 2) {
    const slot = written.all[at] as number
    differs ||= row[slot] !== written.all[at + 1]
    row[slot] = written.all[at + 1] as number
  }
  return differs
}

/** The transitions of a row, as a list that stays valid. */
export function listTransitions<S extends object>({ transitions }: RowModel<S>, row: Int32Array): readonly number[] {
  const count = transitions.find(row)
  return [...transitions.found.all.subarray(0, count)]
}

/**
 * Converts a path, given by the ordinal of each transition, to steps.
 *
 * With symmetry, each row on the path represents several states, and its transitions need not follow one another in a
 * real run. So we start from the initial state and take, at each state, the first step that leads to a state which the
 * next row represents. The last step must also satisfy `isWanted`.
 */
export function reconstructSteps<S extends object>(
  rowModel: RowModel<S>,
  canon: Canonicaliser | undefined,
  ordinals: readonly number[],
  isWanted: (before: S, after: S, step: EnabledStep<S>) => boolean = () => true,
): readonly EnabledStep<S>[] {
  const { transitions, stateOf } = rowModel
  const steps: EnabledStep<S>[] = []
  let row: Int32Array = new Int32Array(rowModel.catalogue.slots.length)
  let representative = canonicaliseRow(rowModel, canon, row)
  for (const [index, ordinal] of ordinals.entries()) {
    const transition = listTransitions(rowModel, representative)[ordinal]
    invariant(transition !== undefined, "a path has a transition that its state does not have")
    representative = canonicaliseRow(rowModel, canon, rowAfter(rowModel, representative, transition))
    const isLast = index === ordinals.length - 1
    const isRight = (other: number): boolean => {
      const next = rowAfter(rowModel, row, other)
      if (!isSameRow(canonicaliseRow(rowModel, canon, next), representative)) return false
      return !isLast || isWanted(stateOf(row), stateOf(next), transitions.stepOf(other))
    }
    const taken = canon === undefined ? transition : listTransitions(rowModel, row).find(isRight)
    if (taken === undefined)
      throw new QuorateError(
        "BAD_MODEL",
        `model ${rowModel.model.name}: no run follows the counterexample, so the declared symmetry is wrong. Find the cause with --verify`,
      )
    steps.push(transitions.stepOf(taken))
    row = rowAfter(rowModel, row, taken)
  }
  return steps
}

/** The row that represents all rows that are equal to this one by symmetry. */
export function canonicaliseRow<S extends object>(
  { catalogue }: RowModel<S>,
  canon: Canonicaliser | undefined,
  row: Int32Array,
): Int32Array {
  if (canon === undefined) return row
  // The order is computed first, because that can add components.
  canon.order()
  const other = new Int32Array(Math.max(row.length, catalogue.slots.length))
  other.set(row)
  canon.canonise(other)
  return other
}

/** Whether two rows are the same state. A slot that one of them lacks is 0. */
export function isSameRow(a: Int32Array, b: Int32Array): boolean {
  const length = Math.max(a.length, b.length)
  for (let slot = 0; slot < length; slot += 1) if ((a[slot] ?? 0) !== (b[slot] ?? 0)) return false
  return true
}
