// Three ways to shrink a violation that was found in any way. Each keeps it a violation of the same property, and returns it as it is if
// its steps do not show that in this model.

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
import { confirmShrunk, type ShrunkTrace, shrinkQuickly, shrinkThoroughly } from "./shrink-trace.ts"
import { type FailingTrace, newTraceTester, type TraceTester } from "./trace-tester.ts"

/** A violation, and what shrinking it may cost. */
export interface ShrinkTask<S extends object> {
  readonly model: Model<S>
  readonly properties: readonly Property<S>[]
  readonly violation: Violation
  /** The states that each stage may make. */
  readonly statesMax: number
  readonly shouldStop: () => boolean
}

/** Only removes steps. */
export function shrinkByDroppingSteps<S extends object>(task: ShrinkTask<S>): Violation {
  const { newTester, follow, confirm } = beginShrinking(task)
  const tester = newTester()
  const whole = follow(tester)
  return whole === null ? task.violation : confirm(withoutNeedlessSteps(tester, whole), { isThorough: false })
}

/** Removes faults and requests, and then steps. The violation may come from a model with finer steps. */
export function shrinkByDroppingEvents<S extends object>(task: ShrinkTask<S>, seed: number): Violation {
  const { newTester, confirm } = beginShrinking(task)
  const fewer = shrinkEvents(newTester(), task.violation.steps, seed)
  return fewer === null ? task.violation : confirm(withoutNeedlessSteps(newTester(), fewer), { isThorough: false })
}

/** Also looks for other traces, and tries to prove that none is shorter. */
export function shrinkBySearching<S extends object>(task: ShrinkTask<S>): Violation {
  const { newTester, follow, confirm } = beginShrinking(task)
  const tester = newTester()
  const whole = follow(tester)
  if (whole === null) return task.violation
  const short = shrinkQuickly(tester, whole.steps) ?? whole
  return confirm(shrinkThoroughly(newTester(), short), { isThorough: true })
}

const withoutNeedlessSteps = <S extends object>(tester: TraceTester<S>, trace: FailingTrace<S>): ShrunkTrace<S> => ({
  trace: cutWhereUnhealed(tester, dropSteps(tester, trace)),
  searchedTo: 0,
})

interface Shrinking<S extends object> {
  /** Each tester may make `statesMax` states. */
  newTester(): TraceTester<S>
  /** The steps of the violation, as far as they are possible. Null if they do not violate its property. */
  follow(tester: TraceTester<S>): FailingTrace<S> | null
  /** Replays a result. Shrinking cuts a long healing short, so that one is repeated in full. */
  confirm(best: ShrunkTrace<S>, how: { readonly isThorough: boolean }): Violation
}

function beginShrinking<S extends object>(task: ShrinkTask<S>): Shrinking<S> {
  const { model, properties, violation, statesMax, shouldStop } = task
  const { property: target, steps, shrunkFrom = violation.length } = violation
  const judged = properties.filter(({ name }) => name === target)
  const healingStepsMax = estimateHealingSteps(model)
  // Shrinking does not use this strategy. With `events`, the setup needs no trial healing to estimate `healEvery`.
  const options = { strategy: "events", healingStepsMax, certifyStatesMax: 2 * statesMax } as const
  const setup = newRunSetup(model, judged, options, plainWalks)
  return {
    newTester: () => newTraceTester({ ...setup, target, statesMax, shouldStop }),
    follow: (tester) => tester.test(takeEnabledSteps(setup.sortedModel, steps)),
    confirm(best, { isThorough }) {
      const shrunk = confirmShrunk(setup, best, isThorough, shrunkFrom)
      if (shrunk.unsettledAfter === undefined) return shrunk
      const inFull = retrace(model, judged, shrunk)
      const { shortest, searchedTo } = shrunk
      return inFull ? { ...inFull, shortest, shrunkFrom, ...(searchedTo !== undefined && { searchedTo }) } : violation
    },
  }
}
