import { decide } from "../../../src/report/decide.ts"
import type { ReportedDoubt } from "../../../src/report/report.ts"
import type { KafkaRunSetup } from "../context/context.ts"
import { hasPassed, type ReportOf } from "../core/finished-run.ts"
import { prepareRealServers, reportObstacle } from "../core/real.ts"
import { type PlanRunner, withRunner } from "../core/runner.ts"
import { listTransactionalSinks } from "../judge/inference.ts"
import { observeOptionalProperties } from "../judge/optional.ts"
import { computeRunState } from "../judge/run-state.ts"
import { regularSinks } from "../judge/specification.ts"
import { decideVerdict } from "../judge/verdict.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import { reportOnRun } from "../report/evidence.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"
import { runKafkaPlan } from "../run/run-plan.ts"
import type { PlanReport } from "../types.ts"
import { calibrate, checkTestable } from "./calibrate.ts"
import { realKafka, withoutIgnoredSettings } from "./real-backend.ts"
import { KafkaSearch } from "./search.ts"

/* A whole check on Kafka: calibration, and then the search or one given plan. */

/**
 * With a baseline, an input need not have an output. So this drops the two properties that match outputs to inputs one
 * by one.
 */
const withOwnProperties = (setup: ChaosSetup): ChaosSetup =>
  setup.expect === "baseline"
    ? {
        ...setup,
        properties: setup.properties.filter((one) => one !== "at-least-once" && one !== "only-what-was-sent"),
      }
    : setup

export async function searchFaults(options: ChaosSetup): Promise<ReportOf<FinishedKafkaRun>> {
  const setup = await withoutIgnoredSettings(options)
  const { obstacle } = await prepareRealServers(setup, realKafka)
  if (obstacle) return reportObstacle<FinishedKafkaRun>(obstacle, setup)
  return withRunner(runKafkaPlan, setup, async (runner) =>
    new KafkaSearch(await calibrate(withOwnProperties(setup), runner), runner).run(realKafka),
  )
}

/** Whether only runs without faults can tell what is due, and where. */
const needsCalibration = (setup: ChaosSetup): boolean =>
  setup.expect === "baseline" ||
  setup.load !== undefined ||
  (setup.results !== undefined && (setup.output.length > 0 || setup.beforeRun === undefined)) ||
  (setup.expect === undefined && setup.input.length > 0 && regularSinks(setup).length > 1)

/** Whether a run that has passed would violate a property for which runs without faults may give the evidence. */
const needsEvidence = ({ runState }: FinishedKafkaRun): boolean =>
  observeOptionalProperties(runState).some(
    ({ property, outcome }) =>
      outcome === "violated" &&
      !runState.spec.skipProperties?.includes(property) &&
      (property === "order" || (property === "exactly-once" && listTransactionalSinks(runState).length > 0)),
  )

/** Judges a run again, by the properties that calibration enables. Most runs of one plan do not need that effort. */
async function judgeByEvidence(
  result: FinishedKafkaRun,
  given: ChaosSetup,
  runner: PlanRunner<KafkaRunSetup, FinishedKafkaRun>,
): Promise<FinishedKafkaRun> {
  // The run has not waited for its commits, so it cannot be judged by `commits-catch-up`.
  const skipProperties = [...(given.skipProperties ?? []), "commits-catch-up" as const]
  // `true` says that no search follows, so calibration does not try parallel runs.
  const { properties, inferred } = (await calibrate({ ...given, skipProperties }, runner, true)).setup
  const runState = computeRunState(result.runState.events, { ...result.runState.spec, properties, inferred })
  return { ...result, runState, ...decideVerdict(runState) }
}

const reportNotRun = (reason: string): PlanReport => ({
  ...decide<never, ReportedDoubt>({ faults: "given", findings: [], doubts: [{ kind: "realServers", says: reason }] }),
  reason,
  fired: [],
  checks: {},
})

export async function runSinglePlan(options: ChaosSetup): Promise<PlanReport> {
  const given = await withoutIgnoredSettings(options)
  const { obstacle } = await prepareRealServers(given, realKafka)
  if (obstacle) return reportNotRun(obstacle)
  const realServers = given.real ? realKafka.chooseServers(given) : undefined
  return withRunner(runKafkaPlan, given, async (runner) => {
    const { setup, runs } = needsCalibration(given)
      ? await calibrate(withOwnProperties(given), runner, true)
      : { setup: given, runs: [] }
    const failed = runs.find((run) => !hasPassed(run))
    if (failed && realServers) {
      const reason =
        "a run without faults did not pass on the model, so no real server was started. Run the plan without `real` to see why"
      return reportNotRun(reason)
    }
    const result = failed ?? (await runner.runPlan({ ...setup, realServers }, { plan: given.plan ?? [] }))
    if (result.fired.length === 0) checkTestable(result)
    // A pass without calibration is not final if calibration might enable a property that this run violates.
    const isOpen = runs.length === 0 && result.fired.length > 0 && hasPassed(result) && needsEvidence(result)
    return reportOnRun(isOpen ? await judgeByEvidence(result, given, runner) : result)
  })
}
