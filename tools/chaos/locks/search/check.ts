import { availableParallelism } from "node:os"
import { formatSeconds } from "../../core/events.ts"
import { newUntestableError } from "../../core/evidence.ts"
import { wasStopped } from "../../core/finished-run.ts"
import { readLogHints } from "../../core/log-hints.ts"
import { prepareRealServers, reportObstacle } from "../../core/real.ts"
import { type PlanRunner, withRunner } from "../../core/runner.ts"
import type { ChaosCalibration } from "../../core/search.ts"
import { hasOwnTimeouts } from "../ensemble/settings.ts"
import { buildLockEvidence } from "../evidence.ts"
import { explainUntestable } from "../judge/obstacles.ts"
import { learnLimits } from "../judge/terms.ts"
import type { LockSetup } from "../resolved.ts"
import { type LockRun, runLockPlan } from "../run/run-plan.ts"
import type { LockReport } from "../types.ts"
import { realZooKeeper } from "./real-backend.ts"
import { LockSearch } from "./search.ts"

/* A whole check on ZooKeeper: one run without faults, and then the search. */

/** The sweep has many plans, so it needs several runs at once. Each run has its own processes, so there is a cap. */
const parallelRuns = { min: 5, max: 24 }
/** How many seconds of instance starts one core is given at a time, so that slow starts get fewer runs. */
const startSecondsPerCore = 12

/** A run takes several session timeouts, so longer ones are negotiated down to this. */
const sessionSeconds = 6
/** What the servers of all runs, which share one thread, can easily handle. */
const requestsPerSecond = 800

/** Runs mostly wait. What limits their number is the processor time for starts and for requests. */
function chooseParallelism({ events: { start, up, request }, seconds }: LockRun): number {
  const startSeconds = (up[0]?.at ?? 0) - (start[0]?.at ?? 0)
  const affordableRuns = Math.min(
    (startSecondsPerCore * availableParallelism()) / startSeconds,
    (requestsPerSecond * seconds) / request.length,
  )
  return Math.min(parallelRuns.max, Math.max(parallelRuns.min, Math.round(affordableRuns) || 0))
}

/** Runs the application without faults, to learn its session timeout, its pace and its requests. */
async function calibrate(
  given: LockSetup,
  runner: PlanRunner<LockSetup, LockRun>,
): Promise<ChaosCalibration<LockSetup, LockRun>> {
  runner.reportProgress("a first run without faults")
  const first = await runner.runPlan(given, { plan: [] })
  if (wasStopped(first)) return { setup: given, runs: [first], notes: [] }
  const obstacle = first.undecided && explainUntestable(first.events, readLogHints(first.log), given.port)
  if (obstacle) throw newUntestableError(obstacle, buildLockEvidence(first))
  const own = learnLimits(first.events, given)
  const session = hasOwnTimeouts(given) ? own.session : Math.min(own.session, sessionSeconds)
  const limits = learnLimits(first.events, given, session)
  const note = `To save time, the servers negotiated the session timeout down from ${formatSeconds(own.session)} to ${formatSeconds(session)}. To keep it, pass --set maxSessionTimeout=${Math.round(1000 * own.session)}`
  return {
    setup: { ...given, limits, parallel: given.parallel ?? chooseParallelism(first) },
    runs: [first],
    notes: session < own.session ? [note] : [],
  }
}

async function reportIfImpossible(setup: LockSetup): Promise<LockReport | undefined> {
  const { obstacle } = await prepareRealServers(setup, realZooKeeper)
  return obstacle === undefined ? undefined : reportObstacle<LockRun>(obstacle, setup)
}

export async function searchLockFaults(setup: LockSetup): Promise<LockReport> {
  const refusal = await reportIfImpossible(setup)
  if (refusal) return refusal
  return withRunner(runLockPlan, setup, async (runner) => {
    const calibration = await calibrate(setup, runner)
    // The session timeout is known only now.
    return (await reportIfImpossible(calibration.setup)) ?? new LockSearch(calibration, runner).run(realZooKeeper)
  })
}
