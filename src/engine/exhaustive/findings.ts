// Reads the findings that the threads have written to the shared board, and decides which of them ends the search.
// "Earliest" means by parent and ordinal, not by time, so the result does not depend on the number of threads.

import type { RowModel } from "../memo/row-model.ts"
import { noState, type SharedBoard } from "./parts/shared-board.ts"
import { isBefore } from "./parts/thread-report.ts"

/** The transition that first violated a property or reached a goal. For the initial state, the parent is -1. */
export interface TransitionFinding {
  /** Properties of states come first, then those of steps, then deadlock. */
  readonly property: number
  readonly parent: number
  readonly ordinal: number
}

/** The earliest finding of all threads for each property. */
export function collectFindings({ findings, threads }: SharedBoard): readonly TransitionFinding[] {
  const properties = findings.length / 2 / threads
  const all: TransitionFinding[] = []
  for (let property = 0; property < properties; property += 1) {
    let parent = noState
    let ordinal = 0
    for (let thread = 0; thread < threads; thread += 1) {
      const at = (thread * properties + property) * 2
      const key = [findings[at] as number, findings[at + 1] as number] as const
      if (isBefore(...key, parent, ordinal)) [parent, ordinal] = key
    }
    if (parent !== noState) all.push({ property, parent, ordinal })
  }
  return all
}

export const isGoal = <S extends object>(
  { invariants, stepProperties }: RowModel<S>,
  { property }: TransitionFinding,
): boolean => stepProperties[property - invariants.length]?.kind === "sometimes"

/** The finding that ends a search: the first violation or, where all properties are to be broken, the last one. */
export function findEndingFinding<S extends object>(
  rowModel: RowModel<S>,
  board: SharedBoard,
  wantsAll: boolean,
): TransitionFinding | undefined {
  const broken = collectFindings(board).filter((finding) => !isGoal(rowModel, finding))
  const safetyProperties =
    rowModel.stepProperties.filter(({ kind }) => kind !== "sometimes").length + rowModel.invariants.length
  const judged = safetyProperties + (rowModel.deadlock === undefined ? 0 : 1)
  if (broken.length === 0 || (wantsAll && broken.length < judged)) return undefined
  const order = broken.toSorted((a, b) => (isBefore(a.parent, a.ordinal, b.parent, b.ordinal) ? -1 : 1))
  return wantsAll ? order.at(-1) : order[0]
}
