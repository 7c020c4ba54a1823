import { randomInt } from "node:crypto"
import { availableParallelism, cpus } from "node:os"
import { QuorateError } from "../../../src/support/errors.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import type { KafkaRunSetup } from "../context/context.ts"
import { newUntestableError } from "../core/evidence.ts"
import { hasPassed, wasStopped } from "../core/finished-run.ts"
import { readLogHints } from "../core/log-hints.ts"
import type { PlanRunner } from "../core/runner.ts"
import type { ChaosCalibration } from "../core/search.ts"
import { parallelRunsMin } from "../core/throttle.ts"
import { cannotDetectLoss, learnBaseline } from "../judge/baseline.ts"
import { withInferredProperties } from "../judge/inference.ts"
import { explainUntestable, findUnusedOption } from "../judge/obstacles.ts"
import { learnProfile } from "../judge/run-state.ts"
import { hasInputSource, namedSinks } from "../judge/specification.ts"
import { mentions, usesRunResources } from "../options/placeholders.ts"
import { buildKafkaEvidence } from "../report/evidence.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"

/*
 * Calibration on Kafka: the runs without faults before the search. They check that the options fit the application,
 * learn its profile, its baseline and its properties, and find out whether runs can go in parallel.
 */

/** The brokers of all runs share one thread, so there is a cap. */
const parallelRuns = { min: parallelRunsMin, max: 8 }
/** A replay mostly fails in its first run, which many others would only slow down. */
const parallelReplaysMax = 3
/** How many seconds of instance starts one core is given at a time, so that costly starts get fewer runs. */
const startSecondsPerCore = 8
/**
 * The default timeout is at least this multiple of the longest output gap, so that a slow application does not look
 * stalled.
 */
const gapsPerTimeout = 4

type Calibration = ChaosCalibration<KafkaRunSetup, FinishedKafkaRun>

/** The processor time that the whole machine has used. Node cannot tell that of a child's children. */
const busySeconds = (): number => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000

/**
 * Estimates the processor seconds of one start: the time until the first request, unless the whole machine has used
 * less than that.
 */
const estimateStartCost = ({ runState: { events } }: FinishedKafkaRun, busy: number): number =>
  Math.min(busy || Number.POSITIVE_INFINITY, (events.up[0]?.at ?? 0) - (events.start[0]?.at ?? 0))

/** Throws if the application has done nothing, which is a matter of the options. */
export function checkTestable(result: FinishedKafkaRun): void {
  const obstacle = explainUntestable(result.runState, readLogHints(result.log))
  if (obstacle === undefined) return
  const [summary = "", ...advice] = obstacle.split("\n")
  const { code, message } = newUntestableError(summary, buildKafkaEvidence(result))
  throw new QuorateError(code, [message, ...advice.map(escapeControlCharacters)].join("\n"))
}

const markUndecided = (result: FinishedKafkaRun, message: string): FinishedKafkaRun => ({
  ...result,
  violation: undefined,
  undecided: { cause: "harnessError", message },
})

function examineFirstRun(first: FinishedKafkaRun): FinishedKafkaRun {
  checkTestable(first)
  const unused = !wasStopped(first) && findUnusedOption(first.runState)
  if (unused) return markUndecided(first, unused)
  return first.violation?.property === "only-what-was-sent" && hasInputSource(first.runState.spec)
    ? markUndecided(
        first,
        `without any fault, ${first.violation.message}. If the application writes such records on purpose, pass --expect baseline`,
      )
    : first
}

/**
 * A setup whose generated ids begin at a random number. Undefined if the inputs are fixed, or it has such ids already.
 */
const withFreshIds = (setup: KafkaRunSetup): KafkaRunSetup | undefined =>
  setup.records || setup.load || setup.input.length === 0 || setup.expect === "baseline" || setup.idsAfter
    ? undefined
    : { ...setup, parallel: 1, idsAfter: 1000 * randomInt(1000, 1_000_000) }

/**
 * Makes the first run. If the application consumes everything and writes nothing, it may remember the ids of an earlier
 * check, so it gets a second run with new ids.
 */
async function runFirst(
  setup: KafkaRunSetup,
  runner: PlanRunner<KafkaRunSetup, FinishedKafkaRun>,
): Promise<readonly [KafkaRunSetup, FinishedKafkaRun]> {
  runner.reportProgress("a first run without faults")
  const first = await runner.runPlan(setup, { plan: [] })
  const { events, history } = first.runState
  const fresh =
    events.end[0]?.ending === "drained" && history.length === 0 && namedSinks(setup).length > 0 && withFreshIds(setup)
  const second = fresh && (await runner.runPlan(fresh, { plan: [] }))
  if (second && wasStopped(second)) return [setup, second]
  return fresh && second && second.runState.history.length > 0
    ? [fresh, examineFirstRun(second)]
    : [setup, examineFirstRun(first)]
}

/** Whether parallel runs seem to share a database, so that one would reset or read the rows of another. */
function sharesState({ beforeRun, results, proxy, env, parallel }: KafkaRunSetup): boolean {
  const commands = [beforeRun, results].filter((command) => command !== undefined)
  const namesRun = (text: string): boolean => mentions(text, "run", "dir") || /QUORATE_(RUN|DIR)/.test(text)
  if (commands.length > 0) return !commands.every((command) => namesRun(command) || usesRunResources(command))
  return proxy.length > 0 && parallel === undefined && !Object.values(env).some(namesRun)
}

const chooseParallelism = (startCost: number, isReplay: boolean): number =>
  Math.min(
    isReplay ? parallelReplaysMax : parallelRuns.max,
    Math.max(parallelRuns.min, Math.round((startSecondsPerCore * availableParallelism()) / startCost)),
  )

/** More runs without faults: two side by side, or one alone. A baseline needs two in any case. */
async function runFurther(
  setup: KafkaRunSetup,
  runner: PlanRunner<KafkaRunSetup, FinishedKafkaRun>,
): Promise<readonly FinishedKafkaRun[]> {
  const isBaseline = setup.expect === "baseline"
  // For a baseline, each run gets its inputs in another order (`interleaving`), so that fields which depend on the
  // order are left out.
  const jobs = (setup.parallel === 1 && !isBaseline ? [1] : [1, 2]).map((number) => ({
    plan: [],
    changes: { interleaving: isBaseline ? number : 0 },
  }))
  const runs: FinishedKafkaRun[] = []
  runner.reportProgress("more runs without faults")
  await runner.runAll(
    setup,
    () => jobs.shift(),
    (result) => {
      runs.push(result)
      return !hasPassed(result)
    },
  )
  return runs
}

/** Learns the baseline from all runs so far. */
export function withBaseline({ setup, runs: [first, ...more], notes }: Calibration): Calibration {
  const baseline = learnBaseline(
    [first, ...more].map(({ runState }) => runState),
    setup,
  )
  const blind = baseline.find(cannotDetectLoss)
  const message = `runs without faults agree on too little in ${blind?.sink} to notice a loss. Reset outside state with --before-run, and give each run the same input`
  return {
    setup: { ...setup, profile: setup.profile && { ...setup.profile, baseline } },
    runs: [blind ? markUndecided(first, message) : first, ...more],
    notes,
  }
}

const oneAtATime = "Runs went one at a time, because"
const sharedNote = `${oneAtATime} they share outside state. To run them side by side, give each its own with {run} or {dir}`
const assumedSharedNote = `${oneAtATime} they may share the state behind --before-run, --results or --proxy. To run them side by side, give each its own with {run} or {dir}`
const freshNote = `${oneAtATime} the application remembers earlier runs. Each had new ids. To reset its state instead, pass --before-run`
const exclusiveNote = `${oneAtATime} instances exit when they run side by side. If they clash over a port or a lock, give each its own, as in --env PORT={port}`

/** Counts the unplanned exits. A clean exit of an application that only produces is normal. */
const countExits = ({ runState: { events, spec } }: FinishedKafkaRun): number =>
  events.exit.filter(({ isRequested, error }) => !isRequested && (error !== undefined || hasInputSource(spec))).length

/**
 * Finds a way to run in which further runs without faults pass too: in parallel, or else one at a time, or else with
 * new ids for each run.
 */
async function isolateRuns(
  setup: KafkaRunSetup,
  first: FinishedKafkaRun,
  runner: PlanRunner<KafkaRunSetup, FinishedKafkaRun>,
  note?: string,
): Promise<Calibration> {
  const runs = await runFurther(setup, runner)
  // Runs that did not finish have not shown that this way works, so no note may say why it was chosen.
  if (setup.shouldStop?.() && runs.every(hasPassed)) return { setup, runs: [first, ...runs], notes: [] }
  const { undecided, violation } = runs.at(-1) ?? {}
  const shownNote = setup.idsAfter ? freshNote : note
  const notes = shownNote ? [shownNote] : []
  const isExclusive = setup.parallel !== 1 && runs.some((run) => countExits(run) > countExits(first))
  if (isExclusive) {
    const profile = setup.profile && { ...setup.profile, isExclusive }
    return isolateRuns({ ...setup, profile, parallel: 1 }, first, runner, exclusiveNote)
  }
  // A parallel run can explain an exit or repeated work, but not the loss of an acknowledged record. So that violation
  // stands.
  if (!(undecided ?? violation) || violation?.property === "nothing-lost")
    return { setup, runs: [first, ...runs], notes }
  if (setup.parallel !== 1) return isolateRuns({ ...setup, parallel: 1 }, first, runner, sharedNote)
  const fresh = withFreshIds(setup)
  if (fresh) return isolateRuns(fresh, first, runner)
  const message = `a run without faults passed, but a later one did not. If the application keeps state outside Kafka, reset it with --before-run. That run: ${undecided?.message}`
  return { setup, runs: [first, ...runs.map((run) => (run.undecided ? markUndecided(run, message) : run))], notes: [] }
}

/**
 * Runs the application without faults, to learn what it does, how quick it is, and whether runs can go side by side.
 * With `isOneRun`, only one plan follows, so parallel runs are not tried.
 */
export async function calibrate(
  given: KafkaRunSetup,
  runner: PlanRunner<KafkaRunSetup, FinishedKafkaRun>,
  isOneRun = false,
): Promise<Calibration> {
  const busy = busySeconds()
  const [setup, first] = await runFirst(given, runner)
  const startCost = estimateStartCost(first, busySeconds() - busy)
  const profile = learnProfile(first.runState)
  const isShared = setup.parallel !== 1 && sharesState(setup)
  const parallel = isShared || isOneRun ? 1 : (setup.parallel ?? chooseParallelism(startCost, setup.plan !== undefined))
  if (!hasPassed(first))
    return { setup: { ...setup, parallel: setup.parallel === undefined ? 1 : parallel }, runs: [first], notes: [] }
  const adapted = {
    ...setup,
    profile,
    parallel,
    startCost,
    timeout: setup.givenOptions.includes("timeout")
      ? setup.timeout
      : Math.max(setup.timeout, gapsPerTimeout * profile.longestGap),
  }
  const calibration = await isolateRuns(adapted, first, runner, isShared ? assumedSharedNote : undefined)
  if (!calibration.runs.every(hasPassed) || setup.shouldStop?.()) return calibration
  const further = calibration.runs.slice(1).map(({ runState }) => runState)
  const inferred = { ...calibration, setup: withInferredProperties(calibration.setup, [first.runState, ...further]) }
  return setup.expect === "baseline" ? withBaseline(inferred) : inferred
}
