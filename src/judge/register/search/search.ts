import type { Access } from "../access.ts"
import { newAgenda } from "./agenda.ts"
import type { Course, Stock } from "./course.ts"
import { newMemo } from "./memo.ts"
import { movesIn } from "./moves.ts"
import { afterDropping, afterEffect, firstState, type State } from "./state.ts"
import { countOf } from "./used.ts"

/** `stalled`: the search can go on. `given up`: time or memory has run out. */
export type Outcome = "found" | "impossible" | "stalled" | "given up"

/** Looks for one order of accesses that explains all answers. */
export interface Search {
  /** Goes on until it has done so much work without getting further. */
  run(patience: number): Outcome
  /** The state that explains the most answers. */
  furthest(): State
}

export interface SearchOptions {
  /** An order may use more writes than a stock has, unless the stock is counted. Fewer states differ then. */
  isCounted(stock: Stock): boolean
  shouldStop(): boolean
  /** Without it, the search begins at the start. */
  readonly start?: State | undefined
}

/** Before it uses an unanswered write, the search goes back so many moments to do without. A later answer may need the write. */
const detour = 64

/** The memory of a search, in open accesses of all its states. A state without any counts as `stateSize`. */
const sizeMax = 20_000_000
const stateSize = 30

/** Depth first with a memo. A task finds a state, or adds more tasks. */
export function newSearch(course: Course, { isCounted, shouldStop, start }: SearchOptions): Search {
  const agenda = newAgenda<() => State | undefined>()
  const memo = newMemo(isCounted)
  const starts = start === undefined ? course.initials.map((value) => firstState(course, value)) : [start]
  let furthest = starts[0] as State
  let size = 0
  for (const state of starts) agenda.add(rankOf(state), () => state)

  function expand(state: State, next: Access, line: number): void {
    const { open, stocks } = movesIn(course, state, next, line)
    const rank = rankOf(state)
    for (const access of open) agenda.add(rank, () => afterEffect(course, state, access))
    if (!state.isPreparing && !state.due.includes(next)) agenda.add(rank, () => afterDropping(course, state, next))
    if (stocks.length > 0) agenda.add(rank - detour, () => void offer(stocks, state, line))
  }

  function offer(stocks: readonly Stock[], state: State, line: number): void {
    for (const stock of stocks) {
      const isLeft = (stock[countOf(state.used, stock)]?.request ?? line) < line
      const rank = rankOf(state) - (isLeft ? detour : 4 * detour)
      if (isLeft || !isCounted(stock)) agenda.add(rank, () => afterEffect(course, state, stock[0], stock))
    }
  }

  function run(patience: number): Outcome {
    let limit = memo.work() + patience
    for (let steps = 1; memo.work() < limit; steps += 1) {
      if (steps % 256 === 1 && (shouldStop() || size > sizeMax + 4 * stateSize * furthest.at)) return "given up"
      const task = agenda.next()
      if (task === undefined) return "impossible"
      const state = task()
      if (state === undefined || !memo.add(state)) continue
      size += stateSize + state.due.length + state.usable.length
      if (state.at > furthest.at) [furthest, limit] = [state, memo.work() + patience]
      const moment = course.moments[state.at]
      if (moment === undefined) return "found"
      expand(state, moment.access, moment.line)
    }
    return "stalled"
  }

  return { run, furthest: () => furthest }
}

const rankOf = ({ at, used }: State): number => at - detour * (used?.total ?? 0)

/** The stocks from which an order has used a write too early, or too many. */
export function overdrawnIn({ moments }: Course, last: State): readonly Stock[] {
  const stocks: Stock[] = []
  for (let state = last; state.previous !== undefined; state = state.previous) {
    const { used, previous } = state
    if (used === undefined || used === previous.used) continue
    const line = moments[previous.at]?.line ?? 0
    if ((used.stock[used.count - 1]?.request ?? line) >= line) stocks.push(used.stock)
  }
  return stocks
}
