import type { RowModel } from "../../memo/row-model.ts"
import { newImageComparer } from "../../sampling/compare-image.ts"
import { compareRow } from "../../sampling/compare-row.ts"
import { newOutcomeFinder } from "../../sampling/row-outcome.ts"
import type { Canonicaliser } from "./canon.ts"

/** Compares what is memoized for a row with what the model's own code does. */
export interface TransitionVerifier {
  /** Fails with BAD_MODEL, naming the action or the property, where the two differ. */
  verify(row: Int32Array): void
}

/** For model authors. It is slow, but finds all code that depends on a variable outside the state. */
export function newVerifier<S extends object>(
  rowModel: RowModel<S>,
  canon: Canonicaliser | undefined,
): TransitionVerifier {
  const { invariants, stateOf } = rowModel
  const outcomeOf = newOutcomeFinder(rowModel, invariants)
  const compareImages = canon && newImageComparer(rowModel, canon, invariants, outcomeOf)
  return {
    verify(given) {
      const row = given.slice(0, rowModel.catalogue.slots.length)
      const outcome = outcomeOf(row)
      compareRow(rowModel, invariants, { state: stateOf(row), row }, outcome)
      compareImages?.(row, outcome)
    },
  }
}
