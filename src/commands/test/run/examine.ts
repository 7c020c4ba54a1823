import { type Call, commandsOf } from "../../../oracle/strict/core/feature.ts"
import type { Divergence } from "../report.ts"
import { type Case, type Finding, play, type Target } from "./play.ts"
import { shrink } from "./shrink.ts"

/** Milliseconds that a read may lag in a try of shrinking, or if its rule is known to be violated. */
export const briefly = 150

const repeats = 3

/** Milliseconds for shrinking one finding. */
const shrinkingTime = 15_000

export interface Limits {
  /** Milliseconds that a read may lag. */
  readonly patience: number
  readonly isBroken: (rule: string) => boolean
  readonly isOver: () => boolean
}

export type Examined = Finding & Pick<Divergence, "repeats"> & { readonly isShrunk?: boolean }

/** Shrinks a finding against the server, and runs the result again to see how often it shows. */
export async function examine(target: Target, found: Finding, limits: Limits): Promise<Examined> {
  const { patience, isBroken, isOver } = limits
  const showAgain = async (again: Case, wait: number): Promise<Finding | undefined> => {
    const isIt = ({ id }: Finding): boolean => id === found.id
    const findings = await play(target, again, {
      patience: (rule) => (rule === found.id || !isBroken(rule) ? wait : briefly),
      isOver: (soFar) => soFar.some(isIt) || isOver(),
    })
    return findings.find(isIt)
  }

  let smallest = found
  const end = performance.now() + shrinkingTime
  const attempt = async (calls: readonly Call[]): Promise<readonly Call[] | undefined> => {
    const shown = await showAgain({ calls, without: found.without }, briefly)
    smallest = shown ?? smallest
    return shown?.calls
  }
  await shrink(found.calls, commandsOf(target.model.features), attempt, () => isOver() || performance.now() > end)
  const isShrunk = !isOver() && performance.now() < end
  // Most findings have nothing to do with the versions that the run avoided.
  if (found.without !== undefined) smallest = (await showAgain({ calls: smallest.calls }, briefly)) ?? smallest

  // Repeats wait in full until one has shown it. If the response was merely late, shrinking has gone astray.
  let shown = 0
  for (let tries = 0; tries < repeats && !isOver(); tries += 1) {
    if ((await showAgain(smallest, shown === 0 ? patience : briefly)) !== undefined) shown += 1
  }
  if (shown === 0 && smallest.mayLag) return found
  return { ...smallest, isShrunk, ...(!isOver() && { repeats: { tries: repeats, shown } }) }
}
