// Lets a saved search resume although the model's list of actions has changed. That is sound if the saved states would
// be the same: a removed action was never taken, and a new action is enabled in no state that was expanded.

import type { RowModel } from "../memo/row-model.ts"
import type { Model } from "../model.ts"
import { type CheckpointHeader, otherSearchError, parseSavedIdentity } from "./checkpoint-header.ts"
import { readStates } from "./commands.ts"
import type { SharedBoard } from "./parts/shared-board.ts"
import type { SearchThread } from "./thread.ts"

/**
 * A model with its actions in the order of some names, and the other actions after them. A saved state refers to a transition
 * of its parent by position. So a search continues in the order in which it began.
 */
export function reorderActions<S extends object>(model: Model<S>, names: readonly string[]): Model<S> {
  const rankOf = ({ name }: { readonly name: string }) => (names.includes(name) ? names.indexOf(name) : names.length)
  return { ...model, actions: model.actions.toSorted((a, b) => rankOf(a) - rankOf(b)) }
}

/** The counts of a saved search for the actions of a model. Fails with FILE where it took an action that the model lacks. */
export function remapCounts<S extends object>({ actions }: Model<S>, header: CheckpointHeader): readonly number[] {
  const saved = parseSavedIdentity(header).actions
  const names = actions.map(({ name }) => name)
  if (saved.some((name, at) => header.counts[at] !== 0 && !names.includes(name))) throw otherSearchError()
  return [...names.map((name) => header.counts[saved.indexOf(name)] ?? 0), ...header.counts.slice(saved.length)]
}

/** Fails with FILE where an action that a saved search lacks is possible in a state that it has expanded. */
export function checkNewActions<S extends object>(
  { transitions }: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  header: CheckpointHeader,
): void {
  const saved = parseSavedIdentity(header).actions
  const queries = transitions.queriesOf(({ name }) => !saved.includes(name))
  if (queries.length === 0) return
  for (const state of readStates(thread, board, 0, header.position.expanded))
    if (transitions.find(thread.rowOf(state), queries) > 0) throw otherSearchError()
}
