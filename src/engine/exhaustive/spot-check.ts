// Detects that a model's rules have changed since a search was saved. A checkpoint identifies the model only by names,
// so checkpoint.ts calls this after it has loaded the states.

import type { RowModel } from "../memo/row-model.ts"
import type { SearchPosition } from "./checkpoint-header.ts"
import { type CheckpointHeader, cannotResumeError } from "./checkpoint-header.ts"
import { readStates } from "./commands.ts"
import type { Canonicaliser } from "./parts/canon.ts"
import { canonicaliseRow, isSameRow, listTransitions, rowAfter } from "./parts/path.ts"
import { type SharedBoard, sumReported } from "./parts/shared-board.ts"
import { newStateLoader } from "./state-loader.ts"
import type { SearchThread } from "./thread.ts"

/** How many of the first states are checked, and how many others, at equal distances. */
const checked = { first: 20, others: 40 } as const

/**
 * Compares some states of a saved search with the model. The transition that led to a state must still lead there, and
 * each transition of an expanded state must lead to a saved state. Fails with FILE if the model has changed.
 */
export function spotCheck<S extends object>(
  rowModel: RowModel<S>,
  canon: Canonicaliser | undefined,
  thread: SearchThread<S>,
  board: SharedBoard,
  { position, components }: Pick<CheckpointHeader, "position" | "components">,
): void {
  const { expanded, distinct } = position
  const successors = (row: Int32Array): readonly Int32Array[] =>
    listTransitions(rowModel, row).map((transition) =>
      canonicaliseRow(rowModel, canon, rowAfter(rowModel, row, transition)),
    )
  const read = (global: number) =>
    [...readStates(thread, board, global, global + 1)].map((sent) => ({ ...sent, row: thread.rowOf(sent) }))
  // A component that the saved search lacks may have only the number 0.
  const hasKnownValues = (row: Int32Array): boolean =>
    row.every((value, slot) => value < (components[slot]?.values.length ?? 1))

  const leadsTo = (from: Int32Array, ordinal: number, row: Int32Array): boolean => {
    const next = successors(from)[ordinal]
    return next !== undefined && isSameRow(next, row)
  }
  const isReached = (global: number): boolean =>
    read(global).every(({ parent, ordinal, row }) => read(parent).every((from) => leadsTo(from.row, ordinal, row)))

  const numbers = numbersToCheck(position)
  const next = numbers
    .filter((global) => global < expanded)
    .flatMap((global) => read(global).flatMap(({ row }) => successors(row)))
  if (!numbers.every((global) => global === 0 || isReached(global)) || !next.every(hasKnownValues))
    throw modelChangedError()
  // Adding a known state changes nothing. So if the count grows, one of the successors was not among the saved states. The number, the
  // parent and the ordinal do not matter here, because a new state ends the search with an error.
  const loader = newStateLoader(thread, board)
  for (const row of next) loader.add(distinct, 0, 0, row)
  loader.end()
  if (sumReported(board, "states") !== distinct) throw modelChangedError()
}

const modelChangedError = () =>
  cannotResumeError("the model has changed since then, and its states are no longer the same")

function numbersToCheck({ distinct }: SearchPosition): readonly number[] {
  const first = Array.from({ length: Math.min(checked.first, distinct) }, (_, index) => index)
  const others = Array.from({ length: checked.others }, (_, index) => Math.floor((distinct * index) / checked.others))
  return [...new Set([...first, ...others])]
}
