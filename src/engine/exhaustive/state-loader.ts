// Fills a search with states that are already known, without checking them: those of a checkpoint, or those of a kernel
// that the search leaves. It hides whether they go into the kernel's table or through the mailboxes.

import { invariant } from "../../support/errors.ts"
import { sendCommand } from "./commands.ts"
import { unpack } from "./parts/row-layout.ts"
import type { SharedBoard } from "./parts/shared-board.ts"
import type { SearchThread } from "./thread.ts"

/** Adds states to a search, in the order of their numbers. A state that is known already changes nothing. */
export interface StateLoader {
  add(global: number, parent: number, ordinal: number, row: Int32Array): void
  /** Call this after the last state. */
  end(): void
}

export function newStateLoader<S extends object>(thread: SearchThread<S>, board: SharedBoard): StateLoader {
  const { mailboxes } = thread
  function end(): void {
    if (thread.kernel !== undefined) return
    sendCommand(thread, board, "load")
    mailboxes.makeRoom()
  }
  mailboxes.makeRoom()
  return {
    add(global, parent, ordinal, row) {
      // The 0 is the number of expanded states. The caller sets the real one with `resumeAt` after the last state.
      if (thread.kernel?.store.hasRoomFor(1) === false) leaveKernel(thread, board, 0)
      if (thread.kernel !== undefined) thread.kernel.add(parent, ordinal, row)
      else while (!mailboxes.sendLoaded(global, parent, ordinal, row)) end()
    },
    end,
  }
}

/** Moves all states to the loops in TypeScript, whose memory has no limit of 4 GB. They continue after the expanded ones. */
export function leaveKernel<S extends object>(thread: SearchThread<S>, board: SharedBoard, expanded: number): void {
  const table = thread.kernel?.store
  invariant(table?.identity === "rows", "only states with rows can leave the kernel")
  sendCommand(thread, board, "leaveKernel")
  const loader = newStateLoader(thread, board)
  const row = new Int32Array(thread.store.layout.word.length)
  for (let state = 0; state < table.count; state += 1) {
    const { parent, ordinal, words, at } = table.stateAt(state)
    unpack(table.layout, words, at, row)
    loader.add(state, parent, ordinal, row)
  }
  loader.end()
  sendCommand(thread, board, "resumeAt", expanded)
}
