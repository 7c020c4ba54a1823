// Shrinks the calls of a divergence. Each attempt is a new run against the live server, so none is tried twice.

import { dropChunks } from "../../../src/support/drop-chunks.ts"
import { callArbitrary } from "../../strict/core/cases.ts"
import type { CommandCall, CommandGenerator } from "../../strict/core/feature.ts"

type Commands = ReadonlyMap<string, CommandGenerator>

/** Runs some calls. If they show the finding, it returns those up to the wrong response. */
export type ShrinkAttempt = (calls: readonly CommandCall[]) => Promise<readonly CommandCall[] | undefined>

/**
 * Drops calls, many at once first, and then lets fast-check simplify the arguments of the rest. It repeats both until
 * neither helps. It returns nothing, because the caller sees each improvement in `attempt`.
 */
export async function shrink(
  start: readonly CommandCall[],
  commands: Commands,
  attempt: ShrinkAttempt,
  isOver: () => boolean,
): Promise<void> {
  let best = start
  const tried = new Set([JSON.stringify(start)])
  const improves = async (calls: readonly CommandCall[]): Promise<boolean> => {
    const key = JSON.stringify(calls)
    if (tried.has(key) || isOver()) return false
    tried.add(key)
    const shorter = await attempt(calls)
    best = shorter ?? best
    return shorter !== undefined
  }
  const simplifyCall = async (at: number): Promise<boolean> => {
    const call = best[at]
    const command = call && commands.get(call.command)
    if (call === undefined || command === undefined) return false
    for (const { value } of callArbitrary(call.command, command).shrink(call, undefined))
      if ((await improves(applyToAll(best, call, value, commands))) || (await improves(best.with(at, value))))
        return true
    return false
  }
  for (let before: typeof best | undefined; before !== best;) {
    before = best
    // The last call got the wrong response, so it stays. Often it is enough.
    await improves(best.slice(-1))
    for (const { kept } of dropChunks(() => best, { keepsLast: true })) await improves(kept)
    // Age 0 means the newest API versions, which is the simplest case.
    await improves(best.map((call) => ({ ...call, age: 0 })))
    for (let at = 0; at < best.length;) if (!(await simplifyCall(at))) at += 1
  }
}

/**
 * Makes the change of one call in all that had the same argument. Calls about one partition or group must move
 * together.
 */
function applyToAll(
  calls: readonly CommandCall[],
  before: CommandCall,
  after: CommandCall,
  commands: Commands,
): readonly CommandCall[] {
  const changed = Object.entries(after).filter(([name, value]) => before[name] !== value)
  return calls.map((call) => {
    const shared = changed.filter(([name]) => call[name] === before[name])
    const next: CommandCall = { ...call, ...Object.fromEntries(shared) }
    const command = commands.get(call.command)
    return command !== undefined && callArbitrary(call.command, command).canShrinkWithoutContext(next) ? next : call
  })
}
