import * as fc from "fast-check"
import type { Run } from "./draw-run.ts"

type Settings = fc.Parameters<[Run]>

const noLimits = {
  interruptAfterTimeLimit: Number.POSITIVE_INFINITY,
  skipAllAfterTimeLimit: Number.POSITIVE_INFINITY,
} as const satisfies Settings

/**
 * Like `fc.check`, for a property of runs. A run is checked while it is generated. So a time limit that ends the check before the
 * property runs could hide a violation. That run is generated again, without a limit.
 */
export function checkRuns(property: fc.IProperty<[Run]>, given: Settings): fc.RunDetails<[Run]> {
  const settings = withGlobalSettings(given)
  const details = fc.check(property, settings)
  const { path = "" } = settings
  if (!details.interrupted || details.counterexample !== null || path.includes(":")) return details
  const number = Number(path) + details.numRuns + details.numSkips
  const again = { ...settings, ...noLimits, seed: details.seed, path: `${number}`, numRuns: 1, endOnFailure: true }
  const last = fc.check(property, again)
  return last.counterexample === null ? details : last
}

/**
 * The settings of a test over those that are configured for all tests. Three settings make no sense for all tests, and are
 * only read from the test itself: `path`, `examples` and `asyncReporter`.
 */
function withGlobalSettings(given: Settings): Settings {
  const { path = "", examples = [], asyncReporter } = given
  const all = { ...fc.readConfigureGlobal(), ...given, path, examples, asyncReporter } as Settings
  return { ...all, ...timeLimit(all) }
}

/**
 * After `skipAllAfterTimeLimit`, fast-check fails too, but first draws a hundred more runs for each one that is missing. This
 * takes very long with a large model, so the limit ends the check at once.
 */
function timeLimit({
  interruptAfterTimeLimit: interrupt = Number.POSITIVE_INFINITY,
  skipAllAfterTimeLimit: skip = Number.POSITIVE_INFINITY,
  markInterruptAsFailure = false,
}: Settings): Settings {
  const isSkip = Number.isFinite(skip) && skip <= interrupt
  return {
    ...noLimits,
    interruptAfterTimeLimit: Math.min(skip, interrupt),
    markInterruptAsFailure: markInterruptAsFailure || isSkip,
  }
}
