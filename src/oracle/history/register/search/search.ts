import type { Access } from "../access.ts"
import type { Course, Moment, WritePool } from "./course.ts"
import { isHopeless, openMoves, poolMoves } from "./moves.ts"
import { afterDropping, afterEffect, firstState, pathSince, type State } from "./state.ts"
import { countOf, hasEnough, usesNoMore } from "./used.ts"

/** `stalled`: the search can continue. `given up`: time or memory has run out. */
export type Outcome = "found" | "impossible" | "stalled" | "given up"

/** Looks for one order of accesses that explains all responses. */
export interface Search {
  /** Goes on until it has done so much work without getting further. */
  run(stepLimit: number): Outcome
  /** The state that explains the most answers. */
  furthest(): State
}

export interface SearchOptions {
  /** An order may use more writes than a pool has, unless the pool is counted. Fewer states differ then. */
  isCounted(pool: WritePool): boolean
  shouldStop(): boolean
  /** Without it, the search begins at the start. */
  readonly start?: State | undefined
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
export function newSearch(course: Course, { isCounted, shouldStop, start }: SearchOptions): Search {
  const starts = start === undefined ? course.initials.map((value) => firstState(course, value)) : [start]
  let agenda = newAgenda<() => State | undefined>()
  let memo = newMemo(isCounted, onCompared)
  let furthest = starts[0] as State
  let forgottenAt = 0
  let size = 0
  let work = 0
  for (const state of starts) agenda.add(state.at, () => state)

  function onCompared(pairs: number): void {
    work += pairs / 8
  }

  /** Returns false if the search has not come far enough since it last forgot. */
  function forget(): boolean {
    const kept = pathSince(furthest.at - momentsKept, furthest).at(-1)
    if (kept === undefined || kept.at < forgottenAt + momentsKept) return false
    agenda = newAgenda()
    memo = newMemo(isCounted, onCompared)
    agenda.add(kept.at, () => ({ ...kept, previous: undefined }))
    forgottenAt = kept.at
    size = 0
    return true
  }

  function expand(state: State, moment: Moment): void {
    const { at, isPreparing, due } = state
    if (!isHopeless(course, state, moment)) {
      for (const access of openMoves(course, state, moment)) agenda.add(at, () => afterEffect(course, state, access))
      if (course.pools.size > 0) agenda.add(at - detour, () => offerPools(state, moment))
    }
    if (!isPreparing && !due.includes(moment.access)) agenda.add(at, () => afterDropping(course, state, moment.access))
  }

  function offerPools(state: State, moment: Moment): undefined {
    const moves = poolMoves(course, state, moment)
    work += moves.length
    for (const { pool, distance } of moves) {
      const isLeft = hasEnough(pool, countOf(state.used, pool) + 1, moment.line)
      const rank = state.at - (isLeft ? detour : 4 * detour) - 4 * distance - (pool[0].from === undefined ? 1 : 0)
      if (isLeft || !isCounted(pool)) agenda.add(rank, () => afterEffect(course, state, pool[0], pool))
    }
  }

  function run(stepLimit: number): Outcome {
    let limit = work + stepLimit
    for (let pause = 0; work < limit; work += 1) {
      if (work >= pause) {
        if (shouldStop() || (size > sizeMax && !forget())) return "given up"
        pause = work + stopCheckInterval
      }
      const task = agenda.next()
      if (task === undefined) return forgottenAt === 0 ? "impossible" : "given up"
      const state = task()
      if (state === undefined || !memo.add(state)) continue
      size += stateSize + state.due.length + state.usable.length
      if (state.at > furthest.at) {
        furthest = state
        limit = work + stepLimit
      }
      const moment = course.moments[state.at]
      if (moment === undefined) return "found"
      expand(state, moment)
    }
    return "stalled"
  }

  return { run, furthest: () => furthest }
}

/** Tasks by a whole number. The highest rank comes first, and within one rank the newest task. */
interface Agenda<T> {
  add(rank: number, task: T): void
  next(): T | undefined
}

function newAgenda<T>(): Agenda<T> {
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
  add(state: State): boolean
}

function newMemo(isCounted: (pool: WritePool) => boolean, onCompared: (pairs: number) => void): Memo {
  const visited = new Map<string, State[]>()

  /** A state that prepares a compare-and-set has fewer moves, so it stands only for states with the same due accesses. */
  const dominates = (one: State, other: State): boolean =>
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
function keyOf({ at, due, value }: State): string {
  let hash = 0
  for (const { from, to, request } of due)
    if (from !== undefined && to !== undefined) hash = Math.imul(hash ^ request, 16_777_619)
  return `${at} ${hash} ${value}`
}

/** Both lists are in the same order. */
function isPartOf(some: readonly Access[], all: readonly Access[]): boolean {
  if (some.length > all.length) return false
  let found = 0
  for (const one of all) if (one === some[found]) found += 1
  return found === some.length
}
