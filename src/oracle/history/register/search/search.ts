// The search for a linearization of one register: an order of its accesses in which each takes effect between its
// request and its response, and finds the value that the one before it left.
//
// The search moves through the history, and branches only at a response whose access has not taken effect yet
// (state.ts). It then tries the writes that could come first (moves.ts). It prefers the states that have come furthest,
// and skips a state if a visited one has at least the same possibilities. Once it has forgotten states to save memory,
// it can still find an order, but can no longer prove that there is none.
//
// A state is the end of a partial linearization. `at` is the index of the next request or response (a moment), and
// `value` is the register's value. Of the accesses that are open there, `due` lists those that must still take effect,
// and `usable` those that can still change the value. `isPreparing` means that no response needed the last write, so
// the write is useful only if a compare-and-set of its value comes next. `used` counts the unanswered writes taken from
// each pool.

import type { RegisterAccess } from "../access.ts"
import { isHopeless, listOpenMoves, listPoolMoves } from "./moves.ts"
import type { AccessEvent, PreparedHistory, WritePool } from "./prepare.ts"
import { applyAccess, dropAccess, firstState, type LinearizationState, pathSince } from "./state.ts"
import { countUses, hasEnough, usesNoMore } from "./used.ts"

/** `stalled`: the search can continue. `given up`: time or memory has run out. */
export type LinearizationOutcome = "found" | "impossible" | "stalled" | "given up"

/** Looks for one order of accesses that explains all responses. */
export interface LinearizationSearch {
  /** Goes on until it has done so much work without getting further. */
  run(stepLimit: number): LinearizationOutcome
  /** The state that explains the most answers. */
  furthest(): LinearizationState
}

export interface LinearizationOptions {
  /**
   * Whether the search limits an order to the writes that this pool has. Otherwise it treats the pool as unlimited,
   * because states that differ only in their counts are then merged, which is much faster. That allows too many orders,
   * so "impossible" is still certain. decide.ts checks the order that was found, and searches again with the overused
   * pools counted.
   */
  isCounted(pool: WritePool): boolean
  shouldStop(): boolean
  /** Without it, the search begins at the start. */
  readonly start?: LinearizationState | undefined
}

/** The search backtracks this many moments before it uses up an unanswered write, because a later response may need that write. */
const detour = 64

/** The memory of a search, in open accesses of all its states. A state without any counts as `stateSize`. */
const sizeMax = 10_000_000
const stateSize = 30

/** When memory is full, the search keeps its best order up to so many moments before the end, and forgets all others. */
const momentsKept = 2_000
/** `shouldStop` reads the clock, which is too slow to do at each step. */
const stopCheckInterval = 1_000

/** Depth first with a memo. A task finds a state, or adds more tasks. */
export function newSearch(
  prepared: PreparedHistory,
  { isCounted, shouldStop, start }: LinearizationOptions,
): LinearizationSearch {
  const starts = start === undefined ? prepared.initials.map((value) => firstState(prepared, value)) : [start]
  let queue = newPriorityQueue<() => LinearizationState | undefined>()
  let memo = newMemo(isCounted, onCompared)
  let furthest = starts[0] as LinearizationState
  let forgottenAt = 0
  let size = 0
  let work = 0
  for (const state of starts) queue.add(state.at, () => state)

  function onCompared(pairs: number): void {
    work += pairs / 8
  }

  /**
   * Frees memory by restarting from a recent state of the best order. Returns false if the search has not come far
   * enough since it last did so.
   */
  function forget(): boolean {
    const kept = pathSince(furthest.at - momentsKept, furthest).at(-1)
    if (kept === undefined || kept.at < forgottenAt + momentsKept) return false
    queue = newPriorityQueue()
    memo = newMemo(isCounted, onCompared)
    queue.add(kept.at, () => ({ ...kept, previous: undefined }))
    forgottenAt = kept.at
    size = 0
    return true
  }

  /**
   * Queues the ways to continue at a response: an open write takes effect, or an unanswered one does. If the answered
   * access is not due, it can also be dropped without changing the value. The queue runs the last of these tasks first.
   */
  function expand(state: LinearizationState, moment: AccessEvent): void {
    const { at, isPreparing, due } = state
    if (!isHopeless(prepared, state, moment)) {
      for (const access of listOpenMoves(prepared, state, moment))
        queue.add(at, () => applyAccess(prepared, state, access))
      if (prepared.pools.size > 0) queue.add(at - detour, () => offerPools(state, moment))
    }
    if (!isPreparing && !due.includes(moment.access)) queue.add(at, () => dropAccess(prepared, state, moment.access))
  }

  /**
   * Queues the unanswered writes that can help. They rank lower if their pool is used up, or if more compare-and-sets
   * (`distance`) must follow before the value is the needed one.
   */
  function offerPools(state: LinearizationState, moment: AccessEvent): undefined {
    const moves = listPoolMoves(prepared, state, moment)
    work += moves.length
    for (const { pool, distance } of moves) {
      const isLeft = hasEnough(pool, countUses(state.used, pool) + 1, moment.line)
      const rank = state.at - (isLeft ? detour : 4 * detour) - 4 * distance - (pool[0].from === undefined ? 1 : 0)
      if (isLeft || !isCounted(pool)) queue.add(rank, () => applyAccess(prepared, state, pool[0], pool))
    }
  }

  function run(stepLimit: number): LinearizationOutcome {
    let limit = work + stepLimit
    for (let pause = 0; work < limit; work += 1) {
      if (work >= pause) {
        if (shouldStop() || (size > sizeMax && !forget())) return "given up"
        pause = work + stopCheckInterval
      }
      const task = queue.next()
      if (task === undefined) return forgottenAt === 0 ? "impossible" : "given up"
      const state = task()
      if (state === undefined || !memo.add(state)) continue
      size += stateSize + state.due.length + state.usable.length
      if (state.at > furthest.at) {
        furthest = state
        limit = work + stepLimit
      }
      const moment = prepared.moments[state.at]
      if (moment === undefined) return "found"
      expand(state, moment)
    }
    return "stalled"
  }

  return { run, furthest: () => furthest }
}

/** Tasks by a whole number. The highest rank comes first, and within one rank the newest task. */
interface PriorityQueue<T> {
  add(rank: number, task: T): void
  next(): T | undefined
}

function newPriorityQueue<T>(): PriorityQueue<T> {
  const stacks = new Map<number, T[]>()
  let highest = Number.NEGATIVE_INFINITY
  return {
    add(rank, task) {
      const stack = stacks.get(rank)
      if (stack === undefined) stacks.set(rank, [task])
      else stack.push(task)
      highest = Math.max(highest, rank)
    },
    next() {
      if (stacks.size === 0) return undefined
      while (!stacks.has(highest)) highest -= 1
      const stack = stacks.get(highest)
      if (stack?.length === 1) stacks.delete(highest)
      return stack?.pop()
    },
  }
}

/** The states that a search has visited. */
interface Memo {
  /** Returns false if the state can reach no more than one that is known. */
  add(state: LinearizationState): boolean
}

function newMemo(isCounted: (pool: WritePool) => boolean, onCompared: (pairs: number) => void): Memo {
  const visited = new Map<string, LinearizationState[]>()

  /**
   * Whether `one` can do all that `other` can: it has no more due accesses, no fewer usable ones, and has used no more
   * unanswered writes. A state that prepares a compare-and-set has fewer moves, so it dominates only preparing states
   * with the same due accesses.
   */
  const dominates = (one: LinearizationState, other: LinearizationState): boolean =>
    (!one.isPreparing || (other.isPreparing && one.due.length === other.due.length)) &&
    isPartOf(one.due, other.due) &&
    isPartOf(other.usable, one.usable) &&
    usesNoMore(one.used, other.used, isCounted)

  return {
    add(state) {
      const key = keyOf(state)
      const similar = visited.get(key)
      onCompared(similar?.length ?? 0)
      if (similar === undefined) visited.set(key, [state])
      else if (similar.some((one) => dominates(one, state))) return false
      else similar.push(state)
      return true
    },
  }
}

/** One state can dominate another only if the same compare-and-sets are due. */
function keyOf({ at, due, value }: LinearizationState): string {
  let hash = 0
  for (const { from, to, request } of due)
    if (from !== undefined && to !== undefined) hash = Math.imul(hash ^ request, 16_777_619)
  return `${at} ${hash} ${value}`
}

/** Both lists are in the same order. */
function isPartOf(some: readonly RegisterAccess[], all: readonly RegisterAccess[]): boolean {
  if (some.length > all.length) return false
  let found = 0
  for (const one of all) if (one === some[found]) found += 1
  return found === some.length
}
