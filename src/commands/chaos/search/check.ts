import { realKafka, withoutIgnoredSettings } from "../cluster/real/backend.ts"
import { hasPassed } from "../core/finished-run.ts"
import { prepareRealServers, reportObstacle } from "../core/real.ts"
import { withRunner } from "../core/runner.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import { toFaultRun } from "../report/evidence.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"
import { runKafkaPlan } from "../run/run-plan.ts"
import type { ChaosReport, FaultRun } from "../types.ts"
import { calibrate, checkTestable } from "./calibrate.ts"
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

export async function searchFaults(options: ChaosSetup): Promise<ChaosReport> {
  const setup = await withoutIgnoredSettings(options)
  const { obstacle } = await prepareRealServers(setup, realKafka)
  if (obstacle) return reportObstacle<FinishedKafkaRun>(obstacle, setup)
  return withRunner(runKafkaPlan, setup, async (runner) =>
    new KafkaSearch(await calibrate(withOwnProperties(setup), runner), runner).run(realKafka),
  )
}

/** Whether only runs without faults can tell what is due, and where. */
const needsCalibration = ({ expect, load, results, output, beforeRun }: ChaosSetup): boolean =>
  expect === "baseline" ||
  load !== undefined ||
  (results !== undefined && (output.length > 0 || beforeRun === undefined))

export async function runSinglePlan(options: ChaosSetup): Promise<FaultRun> {
  const given = await withoutIgnoredSettings(options)
  const { obstacle } = await prepareRealServers(given, realKafka)
  if (obstacle) return { verdict: "undecided", reason: obstacle, fired: [], checks: {} }
  const realServers = given.real ? realKafka.chooseServers(given) : undefined
  return withRunner(runKafkaPlan, given, async (runner) => {
    const { setup, runs } = needsCalibration(given)
      ? await calibrate(withOwnProperties(given), runner, true)
      : { setup: given, runs: [] }
    const failed = runs.find((run) => !hasPassed(run))
    if (failed && realServers) {
      const reason =
        "a run without faults did not pass on the model, so no real server was started. Run the plan without `real` to see why"
      return { verdict: "undecided", reason, fired: [], checks: {} }
    }
    const result = failed ?? (await runner.runPlan({ ...setup, realServers }, { plan: given.plan ?? [] }))
    if (result.fired.length === 0) checkTestable(result)
    return toFaultRun(result)
  })
}
