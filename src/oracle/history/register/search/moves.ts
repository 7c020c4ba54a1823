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
  for (let at = 0; at < usable.length; at += 1) if (usable[at]?.to === from) return false
  return !isSentBefore(prepared.pools.get(from)?.[0], line)
}

/** The open accesses that can help before a response, with the most urgent one last. A write helps only if its value is needed. */
export function listOpenMoves(
  { awaited }: PreparedHistory,
  state: LinearizationState,
  { access: next }: AccessEvent,
): readonly RegisterAccess[] {
  const { due, usable } = state
  const moves: RegisterAccess[] = []
  for (let at = 0; at < usable.length; at += 1) {
    const one = usable[at] as RegisterAccess
    if (!isFirstChoice(one, state)) continue
    const helps = one === next || (one.from !== undefined && one.effect === "certain")
    if (helps || needs(due, one.to) || needs(usable, one.to) || awaited.has(one.to)) insertByUrgency(moves, one)
  }
  return moves
}

function needs(accesses: readonly RegisterAccess[], value: string | undefined): boolean {
  for (let at = 0; at < accesses.length; at += 1) if (accesses[at]?.from === value) return true
  return false
}

/** There are only a few moves, for which `sort` takes several times as long. */
function insertByUrgency(moves: RegisterAccess[], access: RegisterAccess): void {
  let at = moves.length
  for (; at > 0 && (moves[at - 1] as RegisterAccess).answer < access.answer; at -= 1)
    moves[at] = moves[at - 1] as RegisterAccess
  moves[at] = access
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
  const { due, usable } = state
  const distances = new Map<string | undefined, number>()
  for (let at = 0; at < due.length; at += 1) distances.set(due[at]?.from, 1)
  distances.set(next.from, 0)
  const moves: PoolMove[] = []
  // The map grows in this loop: a compare-and-set that writes a needed value needs another one.
  distances.forEach((distance, to) => {
    if (to === undefined) return
    for (let at = 0; at < usable.length; at += 1) {
      const one = usable[at] as RegisterAccess
      if (one.to === to && !distances.has(one.from)) distances.set(one.from, distance + 1)
    }
    const pools = prepared.pools.get(to) ?? []
    for (let at = 0; at < pools.length && isSentBefore(pools[at], line); at += 1) {
      const pool = pools[at] as WritePool
      if (!distances.has(pool[0].from)) distances.set(pool[0].from, distance + 1)
      if (isFirstChoice(pool[0], state)) moves.push({ pool, distance })
    }
  })
  return moves
}

const isSentBefore = (pool: WritePool | undefined, line: number): boolean =>
  pool !== undefined && pool[0].request < line

/**
 * Whether an access can take effect now, and no equal one should go before it. A compare-and-set must find its value. A
 * plain write is pointless while `isPreparing`, because it would overwrite a value that was written only for a
 * compare-and-set.
 */
function isFirstChoice(access: RegisterAccess, { value, usable, isPreparing }: LinearizationState): boolean {
  if (access.from === undefined ? isPreparing : access.from !== value) return false
  for (let at = 0; at < usable.length; at += 1) if (replaces(usable[at] as RegisterAccess, access)) return false
  return true
}

/**
 * Whether `one` should take effect before `other`, an equal access. The one with the earlier response goes first, except
 * where both are compare-and-sets and only `other` has certainly succeeded.
 */
const replaces = (one: RegisterAccess, other: RegisterAccess): boolean =>
  one.to === other.to &&
  one.from === other.from &&
  one.answer < other.answer &&
  (one.from === undefined || one.effect === "certain" || other.effect !== "certain")
