import type { ServedCluster } from "../../../serve/index.ts"
import type { Clock } from "../../../wire/clock.ts"
import type { Specification } from "../judge/specification.ts"
import type { Places } from "../options/placeholders.ts"
import type { Setup } from "../options/setup.ts"
import type { Journal } from "./journal.ts"
import type { RunLog } from "./log.ts"

export const tickSeconds = 0.1

/** The options, and what the search has chosen for one run. */
export interface RunSetup extends Setup, Pick<Specification, "learnt" | "waits"> {
  /** The seconds for which a start keeps a processor busy. */
  readonly startCost?: number | undefined
  /** Generated ids count on from here, if the application remembers those of earlier runs. */
  readonly idsAfter?: number | undefined
  /** At least so many inputs are generated. */
  readonly inputsMin?: number | undefined
  /** Above 0, the partitions get their inputs in another order. */
  readonly interleaving?: number | undefined
}

/** What the parts of a run work with. */
export interface Stage {
  readonly setup: RunSetup
  readonly cluster: ServedCluster
  readonly journal: Journal
  readonly log: RunLog
  readonly clock: Clock
  /** The values of placeholders in the user's shell commands. */
  readonly places: Places
  /** Ends the run with an error in place of a verdict. */
  fail(error: unknown): void
  /** Registers a cleanup. The last one runs first. */
  defer(cleanUp: () => unknown): void
}

/** Waits for a condition, and returns whether it holds. The time stretches if this thread is busy. */
export async function until(
  { setup, clock }: Stage,
  holds: () => boolean,
  seconds = Number.POSITIVE_INFINITY,
): Promise<boolean> {
  for (let waited = 0; waited < seconds && !holds() && !setup.shouldStop?.(); waited += tickSeconds)
    await clock.sleep(1000 * tickSeconds)
  return holds()
}
