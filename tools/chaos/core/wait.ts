import type { ChaosRunContext } from "./run-context.ts"

export const tickSeconds = 0.1

/**
 * Waits for a condition, and returns whether it holds. It returns early if the run is stopped. It counts ticks and not
 * clock time, so a busy thread makes it wait longer.
 */
export async function waitUntil(
  { setup, clock }: ChaosRunContext,
  holds: () => boolean,
  seconds = Number.POSITIVE_INFINITY,
): Promise<boolean> {
  for (let waited = 0; waited < seconds && !holds() && !setup.shouldStop?.(); waited += tickSeconds)
    await clock.sleep(1000 * tickSeconds)
  return holds()
}
