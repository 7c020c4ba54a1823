// Prepares a register's history for the linearizability search. Answered accesses become a list of moments, one for
// each request and each response. Writes without a response stay open for ever, so they go into pools instead.

import { listCertain, never, type RegisterAccess, type RegisterHistory } from "../access.ts"

/** A request or a response. */
export interface AccessEvent {
  readonly line: number
  readonly access: RegisterAccess
  readonly isResponse: boolean
}

/** Equal writes without a response, oldest first. They are interchangeable, so a search only counts how many it has used. */
export type WritePool = readonly [RegisterAccess, ...RegisterAccess[]]

/** A history, prepared for a search. */
export interface PreparedHistory {
  readonly moments: readonly AccessEvent[]
  /** By the value that they write, in the order of their oldest writes. */
  readonly pools: ReadonlyMap<string, readonly WritePool[]>
  /** The values that an unanswered compare-and-set must find. */
  readonly awaited: ReadonlySet<string | undefined>
  /** The first values that are worth trying. `undefined` is a value that nobody reads. */
  readonly initials: readonly (string | undefined)[]
}

export function prepareHistory(history: RegisterHistory): PreparedHistory {
  const moments: AccessEvent[] = []
  const unanswered: RegisterAccess[] = []
  for (const access of history.all)
    if (access.effect === "refused") continue
    else if (access.answer === never) unanswered.push(access)
    else
      moments.push(
        { line: access.request, access, isResponse: false },
        { line: access.answer, access, isResponse: true },
      )
  return {
    moments: moments.sort((a, b) => a.line - b.line),
    pools: poolsOf(unanswered),
    awaited: new Set(unanswered.map(({ from }) => from)),
    initials: listInitialValues(history),
  }
}

function poolsOf(unanswered: readonly RegisterAccess[]): PreparedHistory["pools"] {
  const pools = new Map<string, Map<string | undefined, [RegisterAccess, ...RegisterAccess[]]>>()
  for (const access of unanswered) {
    const { from, to } = access
    if (to === undefined) continue
    const byFrom = pools.get(to) ?? new Map<string | undefined, [RegisterAccess, ...RegisterAccess[]]>()
    const equal = byFrom.get(from)
    if (equal === undefined) pools.set(to, byFrom.set(from, [access]))
    else equal.push(access)
  }
  return new Map([...pools].map(([to, byFrom]) => [to, [...byFrom.values()]]))
}

/**
 * An unknown first value has been seen or overwritten by the first response of a certain access. So only the values that
 * accesses sent until then must find are worth trying.
 */
function listInitialValues(history: RegisterHistory): PreparedHistory["initials"] {
  if (history.initial !== undefined) return [history.initial]
  const first = listCertain(history)[0]?.answer ?? 0
  return [...new Set([undefined, ...history.all.filter(({ request }) => request <= first).map(({ from }) => from)])]
}
