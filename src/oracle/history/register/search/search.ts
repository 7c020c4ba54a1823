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
import { VisitedStates } from "./memo.ts"
import { isHopeless, listOpenMoves, listPoolMoves, type PoolMove } from "./moves.ts"
import type { AccessEvent, PreparedHistory, WritePool } from "./prepare.ts"
import { applyAccess, dropAccess, firstState, type LinearizationState, pathSince } from "./state.ts"
import { type SearchTask, TaskQueue } from "./task-queue.ts"
import { countUses, hasEnough } from "./used.ts"

/** `stalled`: the search can continue. `given up`: time or memory has run out. */
export type LinearizationOutcome = "found" | "impossible" | "stalled" | "given up"

export interface LinearizationOptions {
  /**
   * Whether the search limits an order to the writes that this pool has. Otherwise it treats the pool as unlimited,
   * because states that differ only in their counts are then merged, which is much faster. That allows too many orders,
   * so "impossible" is still certain. decide.ts checks the order that was found, and searches again with the overused
   * pools counted.
   */
  isCounted(pool: WritePool): boolean
  shouldStop(): boolean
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
/** A step takes about as long as so many comparisons of two states. */
const stepWork = 8

/** Looks for one order of accesses that explains all responses, depth first with a memo. */
export class LinearizationSearch {
  /** The state that explains the most answers. */
  furthest: LinearizationState
  readonly #prepared: PreparedHistory
  readonly #isCounted: LinearizationOptions["isCounted"]
  readonly #shouldStop: () => boolean
  #queue = new TaskQueue()
  #visited: VisitedStates
  #forgottenAt = 0
  #size = 0
  /** In comparisons of two states. */
  #work = 0

  /** Without `start`, the search begins at the start of the history. */
  constructor(prepared: PreparedHistory, { isCounted, shouldStop }: LinearizationOptions, start?: LinearizationState) {
    const starts = start === undefined ? prepared.initials.map((value) => firstState(prepared, value)) : [start]
    this.furthest = starts[0] as LinearizationState
    this.#prepared = prepared
    this.#isCounted = isCounted
    this.#shouldStop = shouldStop
    this.#visited = new VisitedStates(isCounted)
    for (const state of starts) this.#queue.add(state.at, "visit", state)
  }

  /** Goes on until it has done so much work without getting further. */
  run(stepLimit: number): LinearizationOutcome {
    let limit = this.#work + stepLimit * stepWork
    for (let pause = 0; this.#work < limit; this.#work += stepWork) {
      if (this.#work >= pause) {
        if (this.#shouldStop() || (this.#size > sizeMax && !this.#forget())) return "given up"
        pause = this.#work + stopCheckInterval * stepWork
      }
      const task = this.#queue.next()
      if (task === undefined) return this.#forgottenAt === 0 ? "impossible" : "given up"
      const state = this.#perform(task)
      if (state === undefined) continue
      const isNew = this.#visited.add(state)
      this.#work += this.#visited.compared
      if (!isNew) continue
      this.#size += stateSize + state.due.length + state.usable.length
      if (state.at > this.furthest.at) {
        this.furthest = state
        limit = this.#work + stepLimit * stepWork
      }
      if (state.at >= this.#prepared.moments.length) return "found"
      this.#expand(state)
    }
    return "stalled"
  }

  /** A task finds a state, or adds more tasks. */
  #perform({ kind, state, access, pool }: SearchTask): LinearizationState | undefined {
    if (kind === "apply") return applyAccess(this.#prepared, state, access as RegisterAccess, pool)
    if (kind === "drop") return dropAccess(this.#prepared, state, access as RegisterAccess)
    return kind === "visit" ? state : this.#offerPools(state)
  }

  /**
   * Queues the ways to continue at a response: an open write takes effect, or an unanswered one does. If the answered
   * access is not due, it can also be dropped without changing the value. The queue runs the last of these tasks first.
   */
  #expand(state: LinearizationState): void {
    const prepared = this.#prepared
    const { at, isPreparing, due } = state
    const moment = prepared.moments[at] as AccessEvent
    if (!isHopeless(prepared, state, moment)) {
      const moves = listOpenMoves(prepared, state, moment)
      for (let index = 0; index < moves.length; index += 1) this.#queue.add(at, "apply", state, moves[index])
      if (prepared.pools.size > 0) this.#queue.add(at - detour, "offer", state)
    }
    if (!isPreparing && !due.includes(moment.access)) this.#queue.add(at, "drop", state, moment.access)
  }

  /**
   * Queues the unanswered writes that can help. They rank lower if their pool is used up, or if more compare-and-sets
   * (`distance`) must follow before the value is the needed one.
   */
  #offerPools(state: LinearizationState): undefined {
    const moment = this.#prepared.moments[state.at] as AccessEvent
    const moves = listPoolMoves(this.#prepared, state, moment)
    this.#work += moves.length * stepWork
    for (let index = 0; index < moves.length; index += 1) {
      const { pool, distance } = moves[index] as PoolMove
      const isLeft = hasEnough(pool, countUses(state.used, pool) + 1, moment.line)
      // A rank counts in moments, and the queue takes the highest first. On a tie, a compare-and-set goes before a plain
      // write.
      const rank = state.at - (isLeft ? detour : 4 * detour) - 4 * distance - (pool[0].from === undefined ? 1 : 0)
      if (isLeft || !this.#isCounted(pool)) this.#queue.add(rank, "apply", state, pool[0], pool)
    }
  }

  /**
   * Frees memory by restarting from a recent state of the best order. Returns false if the search has not come far
   * enough since it last did so.
   */
  #forget(): boolean {
    const kept = pathSince(this.furthest.at - momentsKept, this.furthest).at(-1)
    if (kept === undefined || kept.at < this.#forgottenAt + momentsKept) return false
    this.#queue = new TaskQueue()
    this.#visited = new VisitedStates(this.#isCounted)
    this.#queue.add(kept.at, "visit", { ...kept, previous: undefined })
    this.#forgottenAt = kept.at
    this.#size = 0
    return true
  }
}
