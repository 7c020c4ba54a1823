import { readdirSync, rmSync } from "node:fs"
import { join } from "node:path"
import {
  type FailedChaosRun,
  type FaultPlanJob,
  type FinishedRun,
  hasFailed,
  hasPassed,
  type PlanRunRequest,
  type ProvisionalRun,
  type SearchSetup,
  wasStopped,
} from "./finished-run.ts"
import { withLogFolder } from "./log.ts"
import { hasRoomForRun } from "./overload.ts"
import { RunThrottle } from "./throttle.ts"

type RunPlan<Setup, Run extends FinishedRun> = (setup: Setup, request: PlanRunRequest<Run>) => Promise<Run>

/** The last value of `{run}`. It is global, because concurrent checks in one process must not get the same one. */
let runs = 0

/** Runs the plans of one check, and keeps the logs of the first run and of those that did not pass. */
export class PlanRunner<Setup extends SearchSetup<Run>, Run extends FinishedRun> {
  readonly #runPlan: RunPlan<Setup, Run>
  readonly #folder: string
  readonly #start = performance.now()
  readonly #onProgress: Setup["onProgress"]
  /** The runs that are under way, the oldest first. */
  readonly #open = new Set<number>()
  /** Whether a run must wait for room on the machine. It need not if the user has set `--parallel`. */
  readonly #isThrottled: boolean
  readonly #failedRuns: FailedChaosRun<Run>[] = []
  #count = 0
  #phase = ""
  #line = ""

  constructor(runPlan: RunPlan<Setup, Run>, logFolder: string, { onProgress, parallel }: Setup) {
    this.#isThrottled = parallel === undefined
    this.#onProgress = onProgress
    this.#runPlan = runPlan
    this.#folder = logFolder
  }

  get seconds(): number {
    return (performance.now() - this.#start) / 1000
  }

  /** Reports the phase of the check, and what its oldest run is doing. */
  reportProgress(phase: string, step?: string): void {
    const line = step ? `${phase}: ${step}` : phase
    if (line !== this.#line) this.#onProgress?.(line)
    this.#phase = phase
    this.#line = line
  }

  /**
   * Returns the runs that have failed after a fault since the last call, including those that were run to shrink or
   * confirm another failure.
   */
  takeFailedRuns(): readonly FailedChaosRun<Run>[] {
    return this.#failedRuns.splice(0)
  }

  async runPlan(
    setup: Setup,
    { plan, changes }: FaultPlanJob<Setup, Run>,
    onStall?: (provisional: Run) => void,
  ): Promise<Run> {
    const count = this.#count++
    const onStep = (step: string): void => {
      const isOldest = count === Math.min(...this.#open)
      if (isOldest) this.reportProgress(this.#phase, step)
    }
    this.#open.add(count)
    runs += 1
    let hasStalled = false
    function reportStall(provisional: Run): void {
      hasStalled = true
      onStall?.(provisional)
    }
    const result = await this.#runPlan(
      { ...setup, ...changes },
      { plan, run: runs, index: count, logFolder: this.#folder, onStep, onStall: onStall && reportStall },
    )
    this.#open.delete(count)
    if (hasFailed(result) && result.fired.length > 0) this.#failedRuns.push(result)
    // A stopped run keeps its log if it has raised an early alarm, because the report may show that alarm.
    if (count > 0 && (hasPassed(result) || (wasStopped(result) && !hasStalled)))
      rmSync(result.log.file, { force: true })
    return result
  }

  /**
   * Runs jobs concurrently, and passes each finished run to `isEnough`. Once that returns true, or a job throws, the
   * other runs are stopped and not passed on. With `takesStalls`, a stalled run is passed on at once, as an early
   * alarm.
   */
  async runAll(
    setup: Setup,
    next: () => FaultPlanJob<Setup, Run> | undefined,
    isEnough: (result: ProvisionalRun<Run>, job: FaultPlanJob<Setup, Run>) => boolean,
    takesStalls = false,
  ): Promise<void> {
    let isOver = false
    const shouldStop = (): boolean => isOver || setup.shouldStop?.() === true
    const runNextJob = async (): Promise<boolean> => {
      const job = shouldStop() ? undefined : next()
      if (job === undefined) return false
      const result = await (takesStalls
        ? this.#untilStall(setup, job, shouldStop)
        : this.runPlan({ ...setup, shouldStop }, job)
      ).catch((error) => {
        isOver = true
        throw error
      })
      // A violation counts even if the user has interrupted the check just now.
      if (!shouldStop() || (!isOver && hasFailed(result))) isOver = isEnough(result, job)
      return true
    }
    const throttle = this.#isThrottled ? new RunThrottle(hasRoomForRun) : undefined
    async function runJobs(): Promise<void> {
      let hasRun = true
      while (hasRun) hasRun = await (throttle ? throttle.run(runNextJob) : runNextJob())
    }
    for (const result of await Promise.allSettled(Array.from({ length: setup.parallel ?? 1 }, runJobs)))
      if (result.status === "rejected") throw result.reason
  }

  /**
   * Resolves when the run ends or raises an early alarm. After an alarm the run keeps going, even when the runs beside
   * it are stopped.
   */
  #untilStall(setup: Setup, job: FaultPlanJob<Setup, Run>, shouldStop: () => boolean): Promise<ProvisionalRun<Run>> {
    return new Promise((resolve, reject) => {
      let isReturned = false
      const own = { ...setup, shouldStop: () => (isReturned ? setup.shouldStop?.() === true : shouldStop()) }
      const final = this.runPlan(own, job, (provisional) => {
        isReturned = provisional.violation?.mustRepeat === true
        if (isReturned) resolve({ ...provisional, final })
      })
      final.then(resolve, reject)
    })
  }
}

/** Gives a check its runner. Logs stay unless the check passes. */
export const withRunner = <
  Setup extends SearchSetup<Run>,
  Run extends FinishedRun,
  Result extends { readonly verdict: string },
>(
  runPlan: RunPlan<Setup, Run>,
  setup: NoInfer<Setup>,
  check: (runner: PlanRunner<Setup, Run>) => Promise<Result>,
): Promise<Result> =>
  withLogFolder(setup.logs, async (folder) => {
    const result = await check(new PlanRunner(runPlan, folder, setup))
    if (result.verdict === "passed") for (const name of readdirSync(folder)) rmSync(join(folder, name))
    return result
  })
