// Repeats the steps of a served cluster until it has settled, and detects a cluster that never will.

import { invariant } from "../../../src/support/errors.ts"

/** Under older and wrong rules, a request can be rejected and sent again forever. Such a cluster is `retrying`. */
export type SettleOutcome = "atRest" | "retrying"

/** Far more rounds than an election or a restart takes. */
const roundsMax = 1024

/**
 * Comparing states is slow, so only the state after every 32nd round is kept. Those samples also repeat in a cycle of
 * any length.
 */
const roundsPerSample = 32

/**
 * Repeats a round of steps until it takes none, or until `state` comes back to an earlier value, which proves a cycle.
 * Anything else ends at a bound, as an error. `backlog` raises the bound by the rounds that known work needs.
 */
export function runRounds(round: () => boolean, state: () => unknown, backlog = 0): SettleOutcome {
  let seen: Set<string> | undefined
  for (let rounds = 1; round(); rounds += 1) {
    if (rounds % roundsPerSample !== 0) continue
    seen ??= new Set()
    const text = JSON.stringify(state(), withoutBulk)
    if (seen.has(text)) return "retrying"
    seen.add(text)
    invariant(rounds < roundsMax + backlog, `the cluster has not come to rest after ${rounds} rounds of steps`)
  }
  return "atRest"
}

/**
 * Keeps the JSON of a state short. No step reads the `history`. A log is identified by its length and its epochs, and
 * the records of a batch (`more`) by their number.
 */
function withoutBulk(key: string, value: unknown): unknown {
  if (key === "history") return undefined
  if (typeof value === "bigint") return `${value}`
  return (key === "log" || key === "more") && Array.isArray(value) ? value.length : value
}
