import type { KafkaRunSetup } from "../context/context.ts"
import { PlanSchedule } from "../core/schedule.ts"
import { faultPlans } from "../plans.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"
import {
  type ApplicationUsage,
  coveringPlans,
  explainInapplicable,
  longPlans,
  planReliableFault,
  recoveryPlans,
} from "./coverage.ts"

const defaultRuns = 40
/** The default time limit in seconds. It grows with the start time, because each run starts the application again. */
const timeLimit = { min: 60, max: 300, perStartSecond: 40 }

/** After so many seconds, a default check begins no more random runs. */
export const defaultSeconds = (startSeconds: number): number =>
  Math.min(timeLimit.max, Math.max(timeLimit.min, timeLimit.perStartSecond * startSeconds))

/**
 * This many quick plans come before the long ones, because they show the common bugs. The long ones then run in
 * parallel with the rest.
 */
const plansBeforeLong = 5

/** Each applicable fault once, a few long faults, faults during a recovery, and then random plans. */
export function createKafkaSchedule(
  setup: KafkaRunSetup,
  usage: ApplicationUsage,
): PlanSchedule<KafkaRunSetup, FinishedKafkaRun> {
  const { seed = 1, parallel = 1, startCost = 0 } = setup
  const kinds = setup.kinds.filter((kind) => explainInapplicable(kind, usage) === undefined)
  const essential = coveringPlans(kinds, usage, seed).toSpliced(plansBeforeLong, 0, ...longPlans(kinds, usage, setup))
  const fixed = [...essential, ...recoveryPlans(kinds, usage)]
  // `plansMin` plans run even after the time is up. `replays` is how often a plan that the user has given runs.
  return new PlanSchedule<KafkaRunSetup, FinishedKafkaRun>(setup, {
    kinds,
    fixed,
    plansMin: Math.max(essential.length, 3 * parallel),
    randomCount: Math.max(0, defaultRuns - fixed.length),
    seconds: defaultSeconds(startCost),
    replays: 8,
    random: () => faultPlans({ faults: kinds, requests: usage.triggers }),
    planAlone: (kind) => [planReliableFault(kind, usage, 1)],
  })
}
