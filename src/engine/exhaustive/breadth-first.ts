// The main loop of the exhaustive search. It decides what the threads do next and when the search ends. The work on
// single states is done by `SearchLoops`.
//
// States are numbered in the order in which they were found, so the queue is only a range of numbers:
//
//   0 ...... expanded ...... levelEnd ...... distinct
//      done     rest of this level   next level
//
// A round moves `expanded` and `distinct` forward. When `expanded` reaches `levelEnd`, the next level begins.

import type { RowModel } from "../memo/row-model.ts"
import type { BoundHit, Progress } from "../report.ts"
import { newBoundHit } from "../verdict.ts"
import type { SearchPosition } from "./checkpoint-header.ts"
import { fetchOrigin, sendCommand } from "./commands.ts"
import { collectFindings, findEndingFinding, type TransitionFinding } from "./findings.ts"
import { makeRoom, prepareRound } from "./make-room.ts"
import { sliceEvaluations, sliceStates } from "./parts/loops.ts"
import {
  maxReported,
  minReported,
  ordinalMask,
  type SharedBoard,
  sumCounts,
  sumFields,
  sumReported,
  workingThreads,
} from "./parts/shared-board.ts"
import { isBefore } from "./parts/thread-report.ts"
import { type JoinPolicy, newSoloPhase } from "./solo.ts"
import { watchItems } from "./split-sets.ts"
import { leaveKernel } from "./state-loader.ts"
import type { SearchThread } from "./thread.ts"

/** The limits of a search, and the functions that it calls as it continues. */
export interface BreadthFirstLimits {
  /** States on a path, including the initial one. */
  readonly depth: number
  readonly maxStates: number
  /** Whether to continue after a violation until all properties are broken. */
  readonly all: boolean
  readonly joining: JoinPolicy
  /** Bytes that can still be allocated. */
  readonly memoryLeft: (needed: number) => number
  /**
   * Called when all states of a level are known, with the number of the first one and the end. Returns true to stop the
   * search.
   */
  readonly onLevel: (first: number, end: number) => boolean
  /**
   * Called when no thread needs its mailboxes, so that the search can be saved. `isLast` says that it cannot be saved later,
   * at least not with as many states.
   */
  readonly onPause: (pause: SearchPause, isLast: boolean) => void
  readonly onProgress: (progress: Progress) => void
}

export const startPosition: SearchPosition = { expanded: 0, levelEnd: 1, depth: 1, distinct: 1 }

/** A moment from which a search can continue: its position, and its figures up to there. */
export interface SearchPause {
  readonly position: SearchPosition
  /** How often each action was taken, then the sums of `sumFields`. */
  readonly counts: readonly number[]
  /** The most transitions that one state has. */
  readonly widest: number
}

/** How a search ended, and its figures. */
export interface BreadthFirstResult extends SearchPosition {
  readonly generated: number
  readonly findings: readonly TransitionFinding[]
  readonly bounds: readonly BoundHit[]
  /** Whether memory ran out, so that states were compared by their hashes only. */
  readonly usesFingerprints: boolean
  /** By action. */
  readonly taken: readonly number[]
  readonly represented: number
  readonly ends: number
  readonly maxOutDegree: number
  readonly kilobytes: number
  /** How often the model's own code ran to find transitions, and for how many rows they were looked up. */
  readonly evaluations: number
  readonly lookUps: number
}

/** A larger search stays in the kernel, because there might be no memory for a copy of its states. */
const movedMax = 1_000_000

/** Ends the threads of a search in which most states have a new value. To share each value takes longer than to find it. */
export class FasterAlone extends Error {}

type Transition = Pick<TransitionFinding, "parent" | "ordinal">

/**
 * Visits every reachable state, one level after another, in rounds. Only the first thread calls this. It sends commands
 * to the others.
 */
export function searchBreadthFirst<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  limits: BreadthFirstLimits,
  from: SearchPosition,
): BreadthFirstResult {
  const bounds: BoundHit[] = []
  let { expanded, levelEnd, depth, distinct } = from
  let end: TransitionFinding | undefined
  /** The last transition that counts, where the search ended at one. */
  let last: Transition | undefined
  /** The slice that is being expanded ends here. Until then, mailboxes may hold states that nobody has read. */
  let target = 0
  let beforeSlice = pause()
  const solo = newSoloPhase(thread, board, rowModel.transitions.memo.counts, limits.joining, limits.memoryLeft)

  function run(): void {
    end = findEndingFinding(rowModel, board, limits.all)
    last = end
    if (end !== undefined || limits.onLevel(0, levelEnd)) return
    for (;;) {
      if (expanded === levelEnd) {
        if (distinct === levelEnd) return
        levelEnd = distinct
        depth += 1
        solo.onLevel()
        if (limits.onLevel(expanded, levelEnd)) return
      }
      if (depth >= limits.depth) {
        sendCommand(thread, board, "probe")
        if (sumReported(board, "canGoOn") > 0) bounds.push(newBoundHit("depth", depth))
        return
      }
      if (isOver() || !slice()) return
    }
  }

  /**
   * Runs before each slice. Reports the progress, and returns whether a stop, `maxStates` or memory ends the search.
   */
  function isOver(): boolean {
    const frontier = distinct - expanded
    const evaluations = sumReported(board, "evaluations")
    limits.onProgress({ runs: 0, steps: 0, distinct, generated: generated(), depth, frontier, evaluations })
    if (board.isStopping()) bounds.push(newBoundHit("stopped"))
    else if (distinct > limits.maxStates) bounds.push(newBoundHit("states", limits.maxStates))
    else if (!makeRoom(thread, board, expanded, limits.memoryLeft, () => limits.onPause(pause(), true)))
      bounds.push(newBoundHit("memory"))
    return bounds.length > 0
  }

  /**
   * Expands a part of the level, in as many rounds as the mailboxes need, unless the search should stop. Returns false where
   * the search has ended at a transition.
   */
  function slice(): boolean {
    solo.beforeSlice(expanded, levelEnd)
    beforeSlice = pause()
    const threads = workingThreads(board)
    target = Math.min(levelEnd, expanded + sliceStates(threads) * threads)
    const evaluationsMax = sumReported(board, "evaluations") + sliceEvaluations
    while (expanded < target) {
      if (!round()) return false
      if (board.isStopping()) return true
      if (thread.kernel !== undefined && sumReported(board, "evaluations") >= evaluationsMax) target = expanded
    }
    limits.onPause(pause(), false)
    leaveKernelIfMemoMisses(threads)
    return true
  }

  /**
   * Moves the search to the TypeScript loops if a query misses its memo so often that it is faster without one, because
   * the kernel cannot bypass a memo. The kernel does not count its look-ups, so they are derived from the last slice.
   */
  function leaveKernelIfMemoMisses(threads: number): void {
    const { kernel } = thread
    if (kernel?.store.identity !== "rows") return
    const { position, counts } = beforeSlice
    // The transitions of the last slice: all so far, without the initial state, minus those that were counted before the slice.
    const steps = counts.slice(0, actions.length).reduce((left, count) => left - count, generated() - 1)
    const misses = [
      rowModel.transitions.memo.bypass?.review((expanded - position.expanded) / threads),
      rowModel.constraint?.bypass?.review((expanded - position.expanded) / threads),
      rowModel.stateChecker.bypass?.review((distinct - position.distinct) / threads),
      rowModel.stepChecker.memo.bypass?.review(steps / threads),
    ]
    if (!misses.includes(true) || distinct > movedMax) return
    const isNew = from === startPosition
    // `added` has one entry for each value in the catalogue. So this asks whether there are more than half as many values as states.
    if (board.threads > 1 && isNew && 2 * rowModel.catalogue.added.length > distinct) throw new FasterAlone()
    leaveKernel(thread, board, expanded)
  }

  /** Runs one round. Returns false if the search has ended in it, at a violation or at `maxStates`. */
  function round(): boolean {
    sendCommand(thread, board, "round", target, distinct)
    expanded = minReported(board, "expandedTo")
    distinct = sumReported(board, "states")
    end = confirmedEnd()
    // The transition that led to the first state beyond the limit. The search ends there, unless a violation came
    // first.
    const full = distinct > limits.maxStates ? fetchOrigin(thread, board, limits.maxStates) : undefined
    if (full !== undefined && (end === undefined || isBefore(full.parent, full.ordinal, end.parent, end.ordinal))) {
      end = undefined
      last = full
      cut(full)
      distinct = limits.maxStates
      bounds.push(newBoundHit("states", limits.maxStates))
      return false
    }
    if (end !== undefined) {
      last = end
      cut(end)
      return false
    }
    // If the kernel has no room for another round, the slice ends here, and `makeRoom` decides before the next one.
    if (!prepareRound(thread, board)) target = expanded
    return true
  }

  /** Removes everything that was found after the transition with which the search ends. */
  function cut({ parent, ordinal }: Transition): void {
    sendCommand(thread, board, "cutAfter", parent, ordinal)
    expanded = parent + 1
    distinct = sumReported(board, "states")
  }

  /** The finding that ends the search. Before it counts, all states that come before it must have been expanded. */
  function confirmedEnd(): TransitionFinding | undefined {
    const found = findEndingFinding(rowModel, board, limits.all)
    return found !== undefined && found.parent < expanded ? found : undefined
  }

  function pause(): SearchPause {
    const words = rowModel.model.actions.length + sumFields.words
    return {
      position: { expanded, levelEnd, depth, distinct },
      counts: Array.from({ length: words }, (_, at) => sumCounts(board, at)),
      widest: maxReported(board, "maxOutDegree"),
    }
  }

  const { actions } = rowModel.model
  const taken = (): readonly number[] => actions.map((_, action) => sumCounts(board, action))
  const generated = (): number => 1 + taken().reduce((sum, count) => sum + count, 0)

  // The watch restarts a search whose sets split into too many components. A resumed search has no watch, because it
  // would lose its states.
  const endWatch = from === startPosition ? watchItems(rowModel, () => distinct) : undefined
  run()
  endWatch?.()
  // Only mailboxes can hold successors of states that do not count as expanded. `ordinalMask` is the largest ordinal, so this cuts
  // after all transitions of the last expanded state.
  if (last === undefined && expanded < target && thread.kernel === undefined)
    cut({ parent: expanded - 1, ordinal: ordinalMask })
  // A search that ended at a transition has expanded a state only in part, so it is saved as it was before that slice.
  limits.onPause(last === undefined ? pause() : beforeSlice, true)
  return {
    expanded,
    levelEnd,
    depth,
    distinct,
    generated: generated(),
    findings: collectFindings(board).filter(
      ({ parent, ordinal }) => last === undefined || !isBefore(last.parent, last.ordinal, parent, ordinal),
    ),
    bounds,
    usesFingerprints: thread.store.identity === "fingerprints",
    taken: taken(),
    represented: sumCounts(board, actions.length + sumFields.represented),
    ends: sumCounts(board, actions.length + sumFields.ends),
    maxOutDegree: maxReported(board, "maxOutDegree"),
    kilobytes: sumReported(board, "kilobytes"),
    evaluations: sumReported(board, "evaluations"),
    lookUps: sumReported(board, "lookUps"),
  }
}
