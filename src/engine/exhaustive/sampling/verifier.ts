import type { RowModel } from "../../memo/row-model.ts"
import type { Canonicaliser } from "../parts/canon.ts"
import type { TransitionVerifier } from "../parts/loops.ts"
import { newImageComparer } from "./compare-image.ts"
import { compareRow } from "./compare-row.ts"
import { newOutcomeFinder } from "./row-outcome.ts"

/**
 * Implements the option `verify`: compares each state that an exhaustive search expands with plain execution, and with
 * its symmetric images. It is slow, but shows a model's author the code that depends on a variable outside the state.
 */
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
