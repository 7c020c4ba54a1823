// Corrects the figures of a finished search for a model with a constraint. As in TLC, a constraint bounds the search: a
// state outside it is checked, but has no successors and does not count as a distinct state.

import type { RowModel } from "../memo/row-model.ts"
import { newBoundHit } from "../verdict.ts"
import type { BreadthFirstResult } from "./breadth-first.ts"
import { readStates } from "./commands.ts"
import type { Canonicaliser } from "./parts/canon.ts"
import type { SharedBoard } from "./parts/shared-board.ts"
import type { SearchThread } from "./thread.ts"

/**
 * A search stores the states outside the model's constraint like others, so that each is checked once and has a trace. Returns the
 * figures of a complete search without them, as TLC gives them, and with the constraint among the bounds if there were any.
 */
export function withoutOutsideStates<S extends object>(
  { constraint }: RowModel<S>,
  {
    thread,
    board,
    canon,
  }: { readonly thread: SearchThread<S>; readonly board: SharedBoard; readonly canon: Canonicaliser | undefined },
  searched: BreadthFirstResult,
): BreadthFirstResult & { readonly outside?: number } {
  if (constraint === undefined || searched.expanded < searched.distinct) return searched
  const bounds = [...searched.bounds, newBoundHit("constraint")]
  // Without the rows, the states outside cannot be counted. So the report assumes that the constraint cut the search.
  if (searched.usesFingerprints) return { ...searched, bounds }
  let outside = 0
  let { represented } = searched
  let depth = 1
  let level = { depth: 1, start: 0 }
  let row: Int32Array | undefined
  for (const state of readStates(thread, board, 0, searched.distinct)) {
    // States come in breadth-first order, so the first one whose parent is on the present level begins the next level.
    if (state.global > 0 && state.parent >= level.start) level = { depth: level.depth + 1, start: state.global }
    row = thread.rowOf(state, row)
    if ((constraint.bypass ?? constraint).lookUp(row) === 0) depth = level.depth
    else {
      outside += 1
      represented -= canon?.canonise(row) ?? 1
    }
  }
  if (outside === 0) return { ...searched, outside }
  const [distinct, ends] = [searched.distinct - outside, searched.ends - outside]
  return { ...searched, distinct, expanded: distinct, ends, depth, represented, bounds, outside }
}
