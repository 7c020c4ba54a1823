import { decide } from "../../../src/report/decide.ts"
import type { ReportedDoubt } from "../../../src/report/report.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { formatCount } from "../../../src/support/text.ts"
import { ensureJars } from "../../real-servers/jars.ts"
import type { ServerRelease } from "../../real-servers/releases.ts"
import { closeAllServers } from "../../real-servers/server-processes.ts"
import type { RealConfirmation, RealServers, RunEvidence } from "../types.ts"
import type { FailedChaosRun, FaultPlanOf, FinishedRun, ReportOf, SearchSetup } from "./finished-run.ts"
import { hasFailed, wasStopped } from "./finished-run.ts"
import type { PlanRunner } from "./runner.ts"

/* The shared part of `--real`: downloads the servers, runs a plan on them until it fails, and then runs a control. */

/** What differs between real Kafka and real ZooKeeper. A run starts the servers that its setup has in `realServers`. */
export interface RealBackend<Setup, Run extends FinishedRun> {
  /** Starts nothing. Throws if the release or an option cannot work on real servers. */
  chooseServers(setup: Setup): RealServers & { readonly release: ServerRelease }
  /** Why a plan cannot run on real servers. */
  explainImpossible(setup: Setup, plan: FaultPlanOf<Run>): string | undefined
}

/** The runs of one plan on real servers. */
export interface RealTrial<Run extends FinishedRun> {
  /** The attempts that have finished. */
  readonly attempts: readonly Run[]
  /** The attempts that showed a violation. Empty unless it is confirmed. */
  readonly failures: readonly FailedChaosRun<Run>[]
  readonly control?: Run | undefined
  /** `run` shows the cause. An interrupted trial may have no such run. */
  readonly undecided?: { readonly message: string; readonly run: Run | undefined }
}

/** Timing differs from run to run, so a failure gets several chances. Each one starts new servers. */
const defaultAttempts = 3
/** How many requests a bug report shows. */
const shownRequests = { beforeFault: 8, afterFault: 25, last: 8 }

const stopPollMs = 100

/**
 * Waits for a download or a start of servers. If the check is stopped, their processes are ended, which makes `work`
 * reject.
 */
export function closeServersOnStop<Result>(work: Promise<Result>, shouldStop?: () => boolean): Promise<Result> {
  const timer = setInterval(() => shouldStop?.() && closeAllServers(), stopPollMs)
  return work.finally(() => clearInterval(timer))
}

/** Checks the options of real servers, and downloads them, so that neither fails after a long search. */
export async function prepareRealServers<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  backend: RealBackend<Setup, Run>,
): Promise<{ readonly obstacle?: string }> {
  if (!setup.real && setup.release)
    throw new QuorateError("USAGE", "--release: expected --real with it. The model takes --kafka")
  if (!setup.real) return {}
  const { release } = backend.chooseServers(setup)
  const obstacle = setup.plan && backend.explainImpossible(setup, setup.plan)
  if (obstacle) return { obstacle: `this plan cannot run on real servers: ${obstacle}` }
  try {
    await closeServersOnStop(ensureJars(release, setup.onProgress), setup.shouldStop)
    return {}
  } catch (error) {
    if (setup.shouldStop?.()) return { obstacle: `the check was stopped during the download of ${release}` }
    throw error
  }
}

/** The report of a check that could not begin. */
export const reportObstacle = <Run extends FinishedRun>(
  obstacle: string,
  { seed = 1 }: SearchSetup<Run>,
): ReportOf<Run> => ({
  ...decide<never, ReportedDoubt>({
    faults: "search",
    findings: [],
    doubts: [{ kind: "realServers", says: obstacle }],
  }),
  checks: {} as ReportOf<Run>["checks"],
  fired: {} as ReportOf<Run>["fired"],
  runs: 0,
  seed,
  seconds: 0,
})

/** Real servers take much processor time. A stall on an overloaded machine must therefore happen twice. */
const areConvincing = (failures: readonly FailedChaosRun<FinishedRun>[]): boolean =>
  failures.length > 1 || failures.some(({ violation, isOverloaded }) => !violation.mustRepeat || !isOverloaded)

/** Why attempts without a confirmed failure are no pass. */
function findDoubt<Run extends FinishedRun>(attempts: readonly Run[]): Pick<RealTrial<Run>, "undecided"> {
  const stall = attempts.find(hasFailed)
  if (stall)
    return {
      undecided: {
        run: stall,
        message: `in 1 of ${formatCount(attempts.length, "attempt")} on real servers, ${stall.violation.message}, but the machine was overloaded`,
      },
    }
  const run = attempts.find(({ undecided }) => undecided) ?? attempts.at(-1)
  if (run?.undecided) return { undecided: { run, message: `on real servers, ${run.undecided.message}` } }
  if (run === undefined || attempts.some(({ fired, plan }) => fired.length === plan.length)) return {}
  const causes = run.skipped.map(({ fault, cause }) => `${fault.kind} (${cause})`)
  return { undecided: { run, message: `on real servers, not all faults took effect: ${causes.join(", ")}` } }
}

function describeInterruption<Run extends FinishedRun>(attempts: readonly Run[]): RealTrial<Run> {
  const failures = attempts.filter(hasFailed)
  const outcome =
    attempts.length === 0
      ? "before any attempt had finished"
      : `after ${failures.length} of ${formatCount(attempts.length, "finished attempt")} had failed`
  const [run] = failures
  const message = `the runs on real servers were interrupted ${outcome}${run ? `: ${run.violation.message}` : ""}`
  return { attempts, failures: [], undecided: { message, run } }
}

/** Runs a plan on real servers until it fails, and then a control without faults. */
export async function tryOnRealServers<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup & { readonly realServers: RealServers },
  runner: PlanRunner<Setup, Run>,
  plan: FaultPlanOf<Run>,
  controlChanges: (found: FailedChaosRun<Run>) => Partial<Setup> | undefined,
): Promise<RealTrial<Run>> {
  const { release } = setup.realServers
  // `--runs` sets the number of attempts only if the user has given the plan. Otherwise it limits the search.
  const attemptsMax = (setup.plan && setup.runs) ?? defaultAttempts
  const attempts: Run[] = []
  while (attempts.length < attemptsMax && !areConvincing(attempts.filter(hasFailed)) && !setup.shouldStop?.()) {
    runner.reportProgress(
      `${release}, attempt ${attempts.length + 1} of at most ${attemptsMax}`,
      "starting the servers",
    )
    const attempt = await runner.runPlan(setup, { plan })
    if (!wasStopped(attempt)) attempts.push(attempt)
  }
  const failures = attempts.filter(hasFailed)
  const [found] = failures
  if (found === undefined || !areConvincing(failures))
    return setup.shouldStop?.() ? describeInterruption(attempts) : { attempts, failures: [], ...findDoubt(attempts) }
  if (plan.length === 0) return { attempts, failures }
  runner.reportProgress(`${release}, a control without faults`, "starting the servers")
  const control = await runner.runPlan(setup, { plan: [], changes: controlChanges(found) })
  if (wasStopped(control)) return describeInterruption(attempts)
  const objection = control.violation ?? control.undecided
  if (objection === undefined) return { attempts, failures, control }
  const message = `on real servers, ${found.violation.message}, and the control without faults did not pass: ${objection.message}`
  return { attempts, failures: [], control, undecided: { message, run: found } }
}

export function describeConfirmation(
  { log }: FinishedRun,
  { chart }: RunEvidence,
  control: FinishedRun | undefined,
): RealConfirmation {
  const shown = new Set(log.requests.slice(-shownRequests.last))
  for (const fault of chart?.entries.filter(({ kind }) => kind === "fault") ?? []) {
    const next = log.requests.findLastIndex(({ at }) => at < fault.at) + 1
    for (const request of log.requests.slice(
      Math.max(0, next - shownRequests.beforeFault),
      next + shownRequests.afterFault,
    ))
      shown.add(request)
  }
  return { clients: [...log.clients], requests: log.requests.filter((one) => shown.has(one)), control: control?.checks }
}
