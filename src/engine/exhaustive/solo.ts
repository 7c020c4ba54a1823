// Decides when the other threads join a search. The first thread begins alone. Once more threads seem worthwhile, it
// sends `prepare`, and continues while they copy its memos. A little later it sends `join`.

import { sendCommand } from "./commands.ts"
import type { Crew } from "./options.ts"
import type { SharedBoard } from "./parts/shared-board.ts"
import type { SearchThread } from "./thread.ts"

/** One run of the model's own code takes about as long as the kernel needs for so many states. */
const evaluationCost = 40
/** In multiples of `joinsAt`: the work after which the other threads may begin, and the work while they prepare. */
const soloMin = 3
const preparation = 2
/** To copy what another thread has learned takes about this part of the time that the learning took. */
const copying = 1 / 8

/** When the other threads join. */
export type JoinPolicy = Pick<Crew, "joinsAt" | "isOverdue">

/** Decides how long the first thread works alone. Work is counted in states. */
export interface SoloPhase {
  onLevel(): void
  beforeSlice(expanded: number, levelEnd: number): void
}

/**
 * Another thread first has to copy the memos, and V8 compiles its code again. So threads join only if the search has
 * taken a while and its levels are still large, or if the caller says that they are overdue. Without enough memory for
 * the copies, the first thread stays alone.
 */
export function newSoloPhase<S extends object>(
  thread: SearchThread<S>,
  board: SharedBoard,
  counts: { readonly evaluations: number },
  { joinsAt = 0, isOverdue }: JoinPolicy,
  memoryLeft: (needed: number) => number,
): SoloPhase {
  let evaluationsBeforeLevel = 0
  /** The amount of work at which the other threads join. Infinite until that is planned. */
  let endsAt = Number.POSITIVE_INFINITY
  board.isAlone = thread.kernel !== undefined && board.threads > 1 && joinsAt > 0
  const leftAtStart = memoryLeft(0)
  let staysAlone = false

  /** A copy takes at most what the search has used outside the kernel, whose memory is shared. */
  function hasRoomForCopies(): boolean {
    if (!Number.isFinite(leftAtStart)) return true
    const copies = (leftAtStart - memoryLeft(0) - (thread.kernel?.bytes() ?? 0)) * (board.threads - 1)
    return copies <= 0 || memoryLeft(copies) >= copies
  }

  return {
    onLevel() {
      evaluationsBeforeLevel = counts.evaluations
    },
    beforeSlice(expanded, levelEnd) {
      if (!board.isAlone || staysAlone) return
      // The work so far, and an estimate for this level. `joinsAt` is the work in a level from which threads pay off.
      const done = expanded + counts.evaluations * evaluationCost
      const ofLevel = levelEnd - expanded + (counts.evaluations - evaluationsBeforeLevel) * evaluationCost
      const wasPlanned = Number.isFinite(endsAt)
      if (ofLevel >= joinsAt && done >= joinsAt * soloMin) endsAt = Math.min(endsAt, done + joinsAt * preparation)
      if (isOverdue?.() === true) endsAt = Math.min(endsAt, done * (1 + copying))
      if (!wasPlanned && Number.isFinite(endsAt)) {
        staysAlone = !hasRoomForCopies()
        if (!staysAlone) sendCommand(thread, board, "prepare")
      } else if (done >= endsAt) sendCommand(thread, board, "join", expanded, thread.store.layout.words)
    },
  }
}
