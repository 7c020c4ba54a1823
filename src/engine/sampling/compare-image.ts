import { QuorateError } from "../../support/errors.ts"
import type { Canonicaliser } from "../exhaustive/parts/canon.ts"
import { canonicaliseRow, isSameRow } from "../exhaustive/parts/path.ts"
import { withCapacity } from "../memo/row-capacity.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { Always } from "../property.ts"
import type { RowOutcome, RowTransition } from "./row-outcome.ts"

/**
 * Makes a check that a row behaves like its images: the properties agree, and so do the successors up to renaming. It fails with
 * BAD_MODEL otherwise. One image is the canonical row. If every reachable state passes with that one, the reduction is exact.
 */
export function newImageComparer<S extends object>(
  rowModel: RowModel<S>,
  canon: Canonicaliser,
  stateTests: readonly Always<S>[],
  outcomeOf: (row: Int32Array) => RowOutcome<S>,
): (row: Int32Array, outcome: RowOutcome<S>) => void {
  let permutation = 0

  const canonical = ({ transitions }: RowOutcome<S>): readonly RowTransition<S>[] =>
    transitions.map((one) => ({ ...one, row: canonicaliseRow(rowModel, canon, one.row) }))

  function compare(row: Int32Array, ours: RowOutcome<S>, image: Int32Array): void {
    if (isSameRow(row, image)) return
    const theirs = outcomeOf(image)
    const fail = (what: string): QuorateError => asymmetryError(rowModel, what, row, image)
    const test = findOdd(ours.findings, theirs.findings)
    if (test !== undefined) throw fail(`property ${stateTests[test]?.name}`)
    const sides = [canonical(ours), canonical(theirs)]
    for (const { step, row: next, findings } of sides.flat())
      for (const side of sides) {
        const twins = side.filter((one) => isSameRow(one.row, next))
        if (twins.length === 0) throw fail(`action ${step.action}`)
        const lacking = findings.find((index) => !twins.some((twin) => twin.findings.includes(index)))
        if (lacking !== undefined) throw fail(`property ${rowModel.stepProperties[lacking]?.name}`)
      }
  }

  return (row, outcome) => {
    permutation = (permutation + 1) % canon.size
    compare(row, outcome, canonicaliseRow(rowModel, canon, row))
    compare(row, outcome, canon.imageOf(withCapacity(row, rowModel.catalogue.slots.length), permutation))
  }
}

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
