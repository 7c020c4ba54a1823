import { timeoutSecondsMax } from "../core/injector.ts"
import { secondsSince, usableSeconds } from "../core/overload.ts"
import { autoCommitSeconds, listOverdue } from "./commits.ts"
import { findCrashes, findRunningInstances, type RunEndReason } from "./events.ts"
import { isOvertaken } from "./ledger.ts"
import { completeSinks, computeRunState, type KafkaRunState } from "./run-state.ts"
import { hasInputSource, mainSinks, type RunSpecification, regularSinks } from "./specification.ts"
import {
  computeWaits,
  findLastRetry,
  findLastWait,
  gapFactor,
  lateOutputWait,
  progressAt,
  quietSince,
  repeatWait,
} from "./waits.ts"

/*
 * Decides when a run is over, and why. The run asks several times a second. It ends as soon as the application has
 * caught up, and otherwise after one of the waits in `waits.ts`.
 */

/** This many exits in a row, without a fault and without progress, count as a crash loop. */
export const crashesMax = 8
/** The number of records that shows that an application is working. */
export const recordsMin = 18
/** Added to the wait for late outputs, because the measured gap can be almost 0. */
const gapMarginSeconds = 2
/** A producer cannot report that it is done, so this much silence without a pending send counts as done. */
const producerIdleSeconds = 3
/** A rebalance can redeliver a slow record, so only more attempts than this count as a loop. */
const slowAttemptsMax = 3

/** Whether an application without inputs has had enough acknowledgements since the last fault, or has gone idle. */
function hasProducedEnough({ events }: KafkaRunState, quietSeconds: number): boolean {
  const faultsEnded = events.faultsEnded[0]?.number ?? 0
  if (events.report.filter(({ what, number }) => what === "acknowledged" && number > faultsEnded).length >= recordsMin)
    return true
  const latest = [...new Map(events.report.map((one) => [one.id, one])).values()]
  return (
    quietSeconds > producerIdleSeconds &&
    findRunningInstances(events).every(({ instance }) => {
      const own = latest.filter((one) => one.instance === instance)
      return own.length > 0 && own.every(({ what }) => what !== "sent")
    })
  )
}

/** Ends a calibration run. It is not known yet which outputs to expect, so the run waits until no more come. */
function decideEndWithoutFaults(run: KafkaRunState, quietSeconds: number): RunEndReason | undefined {
  const { spec, inputs, missing, matches } = run
  const complete = completeSinks(run)
  const isBaseline = spec.expect === "baseline"
  const needsAll = isBaseline || spec.results !== undefined || spec.processed !== undefined
  const { drained } = computeWaits({ ...spec, waits: "briefly" })
  // A further output may lag behind the first, and is required later only if it gets every input now.
  const hasWaited = spec.expect !== undefined || regularSinks(spec).length === 1 || quietSeconds > drained
  const isComplete =
    regularSinks(spec).every((sink) => complete.includes(sink)) ||
    (!needsAll && hasWaited && mainSinks(spec).every((sink) => matches.has(sink)))
  const isPassed = inputs.every(run.isPassed)
  if (missing.length === 0 && isComplete && (!isBaseline || (isPassed && quietSeconds > 1))) return "caught-up"
  const uncalibratedWait = spec.waits === "briefly" ? drained : lateOutputWait(spec.timeout)
  const wait = spec.profile
    ? Math.min(drained, gapMarginSeconds + gapFactor * spec.profile.longestGap)
    : uncalibratedWait
  if (quietSeconds > (spec.lossTimeout ?? wait) && (isPassed || (missing.length === 0 && !isBaseline))) return "drained"
  // Some applications never commit the inputs that they skip.
  return isBaseline &&
    quietSeconds > spec.timeout + autoCommitSeconds &&
    run.stored.length > 0 &&
    inputs.every(run.deliveries)
    ? "drained"
    : undefined
}

/**
 * How long the application has been free to write outputs, and has written none. The time of an open transaction or a
 * retry does not count, since those may still deliver some.
 */
function measureDrainTime(run: KafkaRunState, now: number): number {
  const since = Math.max(
    quietSince(run),
    findLastRetry(run),
    findLastWait(run, ({ isTransaction }) => isTransaction),
  )
  return usableSeconds(run.events, since, now)
}

/**
 * Whether a running instance has yet to begin reading. It may keep its own offsets and start before the committed ones,
 * so no input counts as lost until then.
 */
export const awaitsReader = ({ events, spec }: KafkaRunState): boolean =>
  spec.input.length > 0 &&
  findRunningInstances(events).some(({ instance }) => !events.atWork.some((one) => one.instance === instance))

/**
 * The end of a run after its last input: `caught-up` if all expected outputs are there, `drained` if some are missing
 * although the application has passed their inputs and is quiet, or undefined to keep waiting.
 */
function decideConsumerEnd(run: KafkaRunState, quietSeconds: number): RunEndReason | undefined {
  const { events, spec, inputs, missing, exempt, isPassed } = run
  const isBaseline = spec.expect === "baseline"
  const isDone = isBaseline ? run.difference === undefined : missing.length === 0
  if (isDone && spec.properties.includes("commits-catch-up") && listOverdue(run, Number.POSITIVE_INFINITY).length > 0)
    return undefined
  if (events.fault.length === 0 && !(isBaseline ? spec.profile?.baseline : spec.profile))
    return decideEndWithoutFaults(run, quietSeconds)
  const isQuiet = quietSeconds > computeWaits(spec).drained && !awaitsReader(run)
  if (!isBaseline) {
    if (isDone) return "caught-up"
    return isQuiet && missing.some(({ input }) => isPassed(input)) ? "drained" : undefined
  }
  // A value that is right now can still become wrong, as long as inputs are under way.
  if (inputs.every(isPassed)) {
    if (isDone) return "caught-up"
    return isQuiet ? "drained" : undefined
  }
  return isDone && isQuiet && inputs.every((input) => run.deliveries(input) > 0 || exempt.has(input.id))
    ? "caught-up"
    : undefined
}

function hasFatalCrash({ events, spec, stored }: KafkaRunState): boolean {
  const crashes = findCrashes(events)
  if (crashes.length > 0 && spec.properties.includes("never-crashes")) return true
  // The first start may fail only because its topics are being created.
  return crashes.length > 1 && events.fault.length + stored.length === 0
}

/**
 * Ends a run without progress: as `repeating` if it keeps retrying a slow record, or after a longer wait as `stalled`.
 */
function decideEndByTime({ events, spec }: KafkaRunState, quietSeconds: number): RunEndReason | undefined {
  const slow = events.fault.filter(({ fault }) => fault.kind === "slow").length
  const attempts = events.work.filter(
    ({ fault, number }) => fault === "slow" && number > (events.faultsEnded[0]?.number ?? 0),
  ).length
  const { repeating, stalled } = computeWaits(spec)
  if (attempts > slowAttemptsMax * slow && quietSeconds > Math.max(repeating, slowAttemptsMax * spec.slow))
    return "repeating"
  return quietSeconds > stalled + (slow > 0 ? spec.slow : 0) ? "stalled" : undefined
}

/** Why the run ends now, or undefined if it goes on. */
export function decideEnd(run: KafkaRunState, now: number): RunEndReason | undefined {
  const { events, spec } = run
  if (hasFatalCrash(run)) return "crashed"
  if (events.harnessError.length > 0) return "unobservable"
  const living = findRunningInstances(events)
  const starting = living.find(
    ({ instance }) =>
      !(spec.ready ? [events.up, events.ready] : [events.up]).every((all) =>
        all.some((one) => one.instance === instance),
      ),
  )
  if (starting) return usableSeconds(events, starting.at, now) > spec.startTimeout ? "never-started" : undefined
  if (events.faultsEnded.length === 0) return undefined
  const quietSeconds = now - quietSince(run) - secondsSince(events.lag, quietSince(run))
  const isGone = living.length === 0 && events.exit.at(-1)?.restarts === false
  if (!hasInputSource(spec) && (isGone || (living.length > 0 && hasProducedEnough(run, quietSeconds))))
    return "caught-up"
  const ending = events.inputEnded.length > 0 ? decideConsumerEnd(run, measureDrainTime(run, now)) : undefined
  if (ending || isGone) return ending ?? "exited"
  // A stall is not the application's fault while a coordinator's timeout holds it up, or while its producer retries.
  const waitedUntil = findLastWait(run, ({ seconds }) => seconds <= timeoutSecondsMax)
  const since = Math.max(progressAt(run), waitedUntil)
  if (events.exit.filter(({ isRequested, at }) => !isRequested && at > since).length >= crashesMax) return "crash-loop"
  const exemptUntil = Math.max(waitedUntil, findLastRetry(run))
  const isRecovering = exemptUntil > 0 && now - exemptUntil <= lateOutputWait(spec.timeout)
  return isRecovering ? undefined : decideEndByTime(run, quietSeconds)
}

/**
 * The state for an early alarm: a copy of the run that has ended as stalled. Undefined until the run has made no
 * progress for the timeout.
 */
export function asStalled(run: KafkaRunState, now: number): KafkaRunState | undefined {
  const spec: RunSpecification = { ...run.spec, waits: "briefly" }
  if (now - quietSince(run) <= spec.timeout || decideEnd({ ...run, spec }, now) !== "stalled") return undefined
  return computeRunState(
    { ...structuredClone(run.events), end: [{ ending: "stalled", at: now, number: Number.POSITIVE_INFINITY }] },
    spec,
  )
}

/**
 * An input that a consumer without commits has left behind. It is lost if the consumer does not read it again after a
 * restart.
 */
export function findInputToProbe(run: KafkaRunState, now: number): string | undefined {
  const { events, spec } = run
  const isOver = events.fault.length > 0 && events.faultsEnded.length > 0 && events.inputEnded.length > 0
  if (!isOver || spec.skipsProbe || events.commit.length > 0 || events.probe.length > 0) return undefined
  const wait = Math.max(repeatWait(spec.timeout), computeWaits(spec).drained)
  if (findRunningInstances(events).length === 0 || awaitsReader(run) || measureDrainTime(run, now) <= wait)
    return undefined
  const id = spec.expect === "baseline" ? run.difference?.id : run.missing[0]?.input.id
  return id !== undefined && isOvertaken(run, id) ? id : undefined
}
