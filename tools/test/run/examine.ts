// Shrinks a divergence against the live server, and repeats the result to see how reliably it shows.

import { type CommandCall, collectCommands } from "../../strict/core/feature.ts"
import type { Divergence } from "../report.ts"
import { type CallSequence, type RawDivergence, runCase, type TestTarget } from "./run-case.ts"
import { shrink } from "./shrink.ts"

/** Milliseconds that a read may lag in a try of shrinking, or if its rule is known to be violated. */
export const shortLagTimeout = 150

const repeats = 3

/** Milliseconds for shrinking one finding. */
const shrinkingTime = 15_000

export interface ExamineLimits {
  /** Milliseconds that a read may lag. */
  readonly lagTimeout: number
  /** Whether the test has already found a violation of this rule, so that a read need not wait long for it again. */
  readonly isBroken: (rule: string) => boolean
  readonly isOver: () => boolean
}

export type ExaminedDivergence = RawDivergence & Pick<Divergence, "repeats"> & { readonly isShrunk?: boolean }

/**
 * Shrinks a finding, and counts how often the result reproduces it. If the finding is about a read that may lag, and no
 * repeat shows it, the original is returned.
 */
export async function examine(
  target: TestTarget,
  found: RawDivergence,
  limits: ExamineLimits,
): Promise<ExaminedDivergence> {
  const { lagTimeout, isBroken, isOver } = limits
  const showAgain = async (again: CallSequence, wait: number): Promise<RawDivergence | undefined> => {
    const isIt = ({ id }: RawDivergence): boolean => id === found.id
    const findings = await runCase(target, again, {
      lagTimeout: (rule) => (rule === found.id || !isBroken(rule) ? wait : shortLagTimeout),
      isOver: (soFar) => soFar.some(isIt) || isOver(),
    })
    return findings.find(isIt)
  }

  let smallest = found
  const end = performance.now() + shrinkingTime
  const attempt = async (calls: readonly CommandCall[]): Promise<readonly CommandCall[] | undefined> => {
    const shown = await showAgain({ calls, without: found.without }, shortLagTimeout)
    smallest = shown ?? smallest
    return shown?.calls
  }
  await shrink(found.calls, collectCommands(target.model.features), attempt, () => isOver() || performance.now() > end)
  const isShrunk = !isOver() && performance.now() < end
  // Most findings have nothing to do with the versions that the run avoided, so the case is tried once without that restriction.
  if (found.without !== undefined) smallest = (await showAgain({ calls: smallest.calls }, shortLagTimeout)) ?? smallest

  // Shrinking waits only briefly for a read that may lag, so it may have mistaken a late response for a wrong one. The
  // repeats therefore wait in full, until one has shown the finding.
  let shown = 0
  for (let tries = 0; tries < repeats && !isOver(); tries += 1) {
    if ((await showAgain(smallest, shown === 0 ? lagTimeout : shortLagTimeout)) !== undefined) shown += 1
  }
  if (shown === 0 && smallest.mayLag) return found
  return { ...smallest, isShrunk, ...(!isOver() && { repeats: { tries: repeats, shown } }) }
}
