// Lists the writes that the linearizability search should try next, when it stands at a response that is not explained
// yet. Most of its speed comes from what is omitted here: writes whose value nobody needs, and all but one of several
// equal writes.
//
// `next` is the access whose response the search stands at. `awaited` has the values that unanswered compare-and-sets
// must find.

import type { RegisterAccess } from "../access.ts"
import type { AccessEvent, PreparedHistory, WritePool } from "./prepare.ts"
import type { LinearizationState } from "./state.ts"

/** Whether a response needs a value that nobody can write any more. */
export function isHopeless(
  prepared: PreparedHistory,
  { value, usable }: LinearizationState,
  { access: { from }, line }: AccessEvent,
): boolean {
  if (from === undefined || from === value) return false
  return !usable.some(({ to }) => to === from) && poolsOf(prepared, from, line).length === 0
}

/** The open accesses that can help before a response, with the most urgent one last. A write helps only if its value is needed. */
export function listOpenMoves(
  { awaited }: PreparedHistory,
  state: LinearizationState,
  { access: next }: AccessEvent,
): readonly RegisterAccess[] {
  const { due, usable } = state
  const isNeeded = (to: string | undefined): boolean =>
    due.some(({ from }) => from === to) || usable.some(({ from }) => from === to) || awaited.has(to)
  const helps = (one: RegisterAccess): boolean =>
    one === next || (one.from !== undefined && one.effect === "certain") || isNeeded(one.to)
  return usable.filter((one) => isFirstChoice(one, state) && helps(one)).sort((a, b) => b.answer - a.answer)
}

/** An unanswered write that can take effect, and how many more accesses lie between it and the one that it helps. */
export interface PoolMove {
  readonly pool: WritePool
  readonly distance: number
}

/** The unanswered writes that can help before a response. They matter only just before an access that needs their value. */
export function listPoolMoves(
  prepared: PreparedHistory,
  state: LinearizationState,
  { access: next, line }: AccessEvent,
): readonly PoolMove[] {
  const distances = new Map([...state.due.map(({ from }) => [from, 1] as const), [next.from, 0]])
  const moves: PoolMove[] = []
  // The map grows in this loop: a compare-and-set that writes a needed value needs another one.
  for (const [to, distance] of distances) {
    if (to === undefined) continue
    const pools = poolsOf(prepared, to, line)
    for (const { from } of [...state.usable.filter((one) => one.to === to), ...pools.map(([oldest]) => oldest)])
      if (!distances.has(from)) distances.set(from, distance + 1)
    for (const pool of pools) if (isFirstChoice(pool[0], state)) moves.push({ pool, distance })
  }
  return moves
}

const poolsOf = ({ pools }: PreparedHistory, value: string, line: number): readonly WritePool[] =>
  pools.get(value)?.filter(([oldest]) => oldest.request < line) ?? []

/**
 * Whether an access can take effect now, and no equal one should go before it. A compare-and-set must find its value. A
 * plain write is pointless while `isPreparing`, because it would overwrite a value that was written only for a
 * compare-and-set.
 */
const isFirstChoice = (access: RegisterAccess, { value, usable, isPreparing }: LinearizationState): boolean =>
  (access.from === undefined ? !isPreparing : access.from === value) && !usable.some((one) => replaces(one, access))

/** Of two equal accesses, the one with the earlier response goes first, unless only the other must find its value. */
const replaces = (one: RegisterAccess, other: RegisterAccess): boolean =>
  one.to === other.to &&
  one.from === other.from &&
  one.answer < other.answer &&
  (one.from === undefined || one.effect === "certain" || other.effect !== "certain")
