// Tests a model's declared symmetry on one state. An image is that state with its members permuted, such as brokers 1
// and 2 swapped. If the two behave differently, symmetry reduction would hide states, and a pass would be wrong.

import { groupBy } from "../../../support/collections.ts"
import { QuorateError } from "../../../support/errors.ts"
import { withCapacity } from "../../memo/row-capacity.ts"
import type { RowModel } from "../../memo/row-model.ts"
import type { Always } from "../../property.ts"
import type { Canonicaliser } from "../parts/canon.ts"
import { canonicaliseRow, isSameRow } from "../parts/path.ts"
import type { RowOutcome, RowTransition } from "./row-outcome.ts"

/**
 * Makes a check that a row behaves like its images: the properties agree, and so do the successors up to renaming. It fails with
 * BAD_MODEL otherwise. One image is the canonical row. If every reachable state passes with that one, the reduction is exact.
 */
export function newImageComparer<S extends object>(
  rowModel: RowModel<S>,
  canon: Canonicaliser,
  stateTests: readonly Always<S>[],
  outcomeOf: (row: Int32Array, isLast: boolean) => RowOutcome<S>,
): (row: Int32Array, outcome: RowOutcome<S>) => void {
  let permutation = 0

  /** By the text of each canonical successor: the transitions that lead to it. */
  const bySuccessor = ({ transitions }: RowOutcome<S>): ReadonlyMap<string, readonly RowTransition<S>[]> =>
    groupBy(transitions, ({ row }) => textOf(canonicaliseRow(rowModel, canon, row)))

  /** Components that are added meanwhile are 0, so they do not change the text. */
  const textOf = (row: Int32Array): string =>
    row
      .subarray(0, rowModel.catalogue.slots.length)
      .join()
      .replace(/(,0)+$/, "")

  function compare(row: Int32Array, ours: RowOutcome<S>, image: Int32Array): void {
    if (isSameRow(row, image)) return
    const theirs = outcomeOf(image, ours.isLast)
    const fail = (what: string): QuorateError => asymmetryError(rowModel, what, row, image)
    const test = findOdd(ours.findings, theirs.findings)
    if (test !== undefined) throw fail(`property ${stateTests[test]?.name}`)
    const sides = [bySuccessor(ours), bySuccessor(theirs)]
    for (const [successor, some] of sides.flatMap((side) => [...side])) {
      const [one, other] = sides.map((side) => side.get(successor)?.flatMap(({ findings }) => findings))
      if (one === undefined || other === undefined) throw fail(`action ${some[0]?.step.action}`)
      const odd = findOdd(one, other)
      if (odd !== undefined) throw fail(`property ${rowModel.stepProperties[odd]?.name}`)
    }
  }

  return (row, outcome) => {
    // Trying all permutations would be slow, so each call tries the next one, besides the canonical row.
    permutation = (permutation + 1) % canon.size
    compare(row, outcome, canonicaliseRow(rowModel, canon, row))
    compare(row, outcome, canon.imageOf(withCapacity(row, rowModel.catalogue.slots.length), permutation))
  }
}

/** A number that is in only one of the two lists. */
const findOdd = (some: readonly number[], others: readonly number[]): number | undefined =>
  [...some, ...others].find((one) => some.includes(one) !== others.includes(one))

const shownMax = 300

function asymmetryError<S extends object>(
  { model, stateOf }: RowModel<S>,
  what: string,
  ...rows: readonly Int32Array[]
): QuorateError {
  const texts = rows.map((row) => JSON.stringify(stateOf(row)))
  const example = texts.every(({ length }) => length <= shownMax)
    ? `. It tells these states apart:\n  ${texts.join("\n  ")}`
    : ""
  return new QuorateError(
    "BAD_MODEL",
    `model ${model.name}: ${what} treats members differently although the model declares them interchangeable. Correct it or the renaming, which must cover every mention of a member and sort each set again${example}`,
  )
}
