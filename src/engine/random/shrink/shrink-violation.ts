import type { Model } from "../../model.ts"
import type { Property } from "../../property.ts"
import type { Violation } from "../../report.ts"
import { takeEnabledSteps } from "../../walk.ts"
import { retrace } from "../check/retrace.ts"
import { newRunSetup } from "../run-setup.ts"
import { estimateHealingSteps } from "../sample.ts"
import { plainWalks } from "../walk/choose-walk.ts"
import { cutWhereUnhealed, dropSteps } from "./delta-debugging.ts"
import { shrinkEvents } from "./shrink-events.ts"
import { confirmShrunk, shrinkQuickly, shrinkThoroughly } from "./shrink-trace.ts"
import { newTraceTester } from "./trace-tester.ts"

export interface ShortenOptions {
  /**
   * `dropping` only removes steps. `events` first removes faults and requests, and takes steps of a finer model too. `thorough` also
   * looks for other traces, and tries to prove that none is shorter.
   */
  readonly how: "dropping" | "events" | "thorough"
  /** For `events`. */
  readonly seed?: number
  /** The states that each stage may make. */
  readonly statesMax: number
  readonly shouldStop: () => boolean
}

/** Shrinks a violation that was found in any way. It stays a violation of the same property. */
export function shorten<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  violation: Violation,
  { how, seed = 0, statesMax, shouldStop }: ShortenOptions,
): Violation {
  const target = violation.property
  const judged = properties.filter(({ name }) => name === target)
  const options = {
    strategy: "events",
    healingStepsMax: estimateHealingSteps(model),
    certifyStatesMax: 2 * statesMax,
  } as const
  const setup = newRunSetup(model, judged, options, plainWalks)
  const newTester = () => newTraceTester({ ...setup, target, statesMax, shouldStop })
  const tester = newTester()
  const whole =
    how === "events"
      ? shrinkEvents(newTester(), violation.steps, seed)
      : tester.test(takeEnabledSteps(setup.sortedModel, violation.steps))
  if (whole === null) return violation
  const best =
    how !== "thorough"
      ? { trace: cutWhereUnhealed(tester, dropSteps(tester, whole)), searchedTo: 0 }
      : shrinkThoroughly(newTester(), shrinkQuickly(tester, whole.steps) ?? whole)
  const shrunkFrom = violation.shrunkFrom ?? violation.length
  const shrunk = confirmShrunk(setup, best, how === "thorough", shrunkFrom)
  if (shrunk.unsettledAfter === undefined) return shrunk
  const inFull = retrace(model, judged, shrunk)
  const { shortest, searchedTo } = shrunk
  return inFull ? { ...inFull, shortest, shrunkFrom, ...(searchedTo !== undefined && { searchedTo }) } : violation
}
