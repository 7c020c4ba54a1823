// Keeps a search within its memory. breadth-first.ts calls `makeRoom` before each slice, and `prepareRound` after each
// round, so that the search can change its strategy or end with a report before an allocation fails.

import { sendCommand } from "./commands.ts"
import { sliceStates } from "./parts/loops.ts"
import { maxReported, type SharedBoard, sumReported } from "./parts/shared-board.ts"
import { leaveKernel } from "./state-loader.ts"
import type { SearchThread } from "./thread.ts"

/** To check the memory before a slice, we assume that each expanded state leads to at most this many new ones. */
const growth = 4
/** The loops in TypeScript need about this much more memory than the kernel, while their tables double. */
const movingCost = 1.5

/** Gives components the bits that the last round lacked. Returns false where the kernel has no room for another round. */
export function prepareRound<S extends object>(thread: SearchThread<S>, board: SharedBoard): boolean {
  const { kernel } = thread
  const needsBits = sumReported(board, "needsBits") > 0
  if (kernel?.hasRoom(needsBits ? kernel.nextLayout() : kernel.store.layout) === false) return false
  if (needsBits) sendCommand(thread, board, "relayout")
  return true
}

/**
 * Makes sure that there is memory for another slice, or returns false. The search leaves a kernel that is full, if the machine has
 * the memory for that. Its last resort is to drop the rows of expanded states, and to continue with fingerprints.
 */
export function makeRoom<S extends object>(
  thread: SearchThread<S>,
  board: SharedBoard,
  expanded: number,
  memoryLeft: (needed: number) => number,
  beforeFingerprints: () => void,
): boolean {
  /** Whether so many bytes are free, if necessary after all threads have collected their garbage. */
  function has(needed: number): boolean {
    const isEnough = () => maxReported(board, "isHeapFull") === 0 && memoryLeft(needed) >= needed
    if (isEnough()) return true
    if (board.threads === 1) return false
    sendCommand(thread, board, "collectGarbage")
    return isEnough()
  }

  function canGrow(): boolean {
    const { kernel } = thread
    if (kernel !== undefined && !prepareRound(thread, board)) {
      if (kernel.store.identity !== "rows" || !has(kernel.bytes() * movingCost)) return false
      leaveKernel(thread, board, expanded)
    }
    // Even where the states fit into free pages, the model's code needs some memory.
    return has(Math.max(1, thread.loops.bytesToGrow(sliceStates(board.threads) * growth)))
  }

  if (canGrow()) return true
  if (thread.store.identity === "fingerprints") return false
  beforeFingerprints()
  sendCommand(thread, board, "forgetRows")
  return canGrow()
}
