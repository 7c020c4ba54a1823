import { cached } from "../../../support/collections.ts"
import { findCrashes, findRunningInstances, type RunEndReason } from "./events.ts"
import { completeSinks, computeRunState, type KafkaRunState } from "./run-state.ts"
import { hasInputSource, mainSinks, type RunSpecification, regularSinks } from "./specification.ts"

/** This many exits in a row, without a fault and without progress, count as a crash loop. */
export const crashesMax = 8
/** The number of records that shows that an application is working. */
export const recordsMin = 18
/** Longer than the usual interval of heartbeats. */
export const silentSeconds = 6

// Waits without progress are fractions or multiples of `timeout`, so that one option scales all of them.

/** An application that has committed all its inputs has little left to do, so this is the shortest wait. */
const drainWait = (timeout: number): number => timeout / 6
/** Shorter than a stall, so that the application can still recover after its silent members have been expired. */
const memberExpiryWait = (timeout: number): number => timeout / 5
/** Repeated attempts at one record already indicate a loop, so this wait is shorter than that for a stall. */
const repeatWait = (timeout: number): number => timeout / 3
/** Longer than `drainWait`, for an application that may have an outbox, or whose pace is not known yet. */
const lateOutputWait = (timeout: number): number => timeout / 2
/** Many clients retry after 30 or 60 s, so a stall gets more than twice the timeout to resolve. */
const stallWait = (timeout: number): number => 2.5 * timeout

/** Timing varies between runs, so a wait is this multiple of the longest output gap that calibration has seen. */
const gapFactor = 2
/** Added to that wait, because the measured gap can be almost 0. */
const gapMarginSeconds = 2
/** A producer cannot report that it is done, so this much silence without a pending send counts as done. */
const producerIdleSeconds = 3
/** A rebalance can redeliver a slow record, so only more attempts than this count as a loop. */
const slowAttemptsMax = 3
/** Each forced expiry restarts the wait for progress, so a stalled run would never end without a limit. */
const expiriesMax = 3

/** For how many seconds the application must be quiet before a run ends in each way. */
interface Waits {
  readonly drained: number
  readonly repeating: number
  readonly stalled: number
}

export function computeWaits({
  timeout,
  waits,
  profile,
  output,
  results,
  proxy,
  load,
  input,
}: RunSpecification): Waits {
  // An outbox or a retry job can deliver long after the input was committed.
  const hasStore = results !== undefined || proxy.length > 0 || (load !== undefined && input.length === 0)
  const usual = Math.min(timeout, Math.max(drainWait(timeout), gapFactor * (profile?.longestGap ?? 0)))
  if (waits === "briefly")
    return {
      drained: hasStore && output.length > 0 ? Math.max(usual, lateOutputWait(timeout)) : usual,
      repeating: repeatWait(timeout),
      stalled: timeout,
    }
  return {
    drained: waits === "long" || hasStore ? timeout : usual,
    repeating: repeatWait(timeout),
    stalled: stallWait(timeout),
  }
}

const latestTime = (all: readonly { readonly at: number }[]): number =>
  all.reduce((last, { at }) => Math.max(last, at), 0)

/** The time of the last event with a key that no earlier event had. */
function findLatestNewKeyTime<T extends { readonly at: number }>(all: readonly T[], keyOf: (one: T) => string): number {
  const seen = new Set<string>()
  let latest = 0
  for (const event of all) {
    const key = keyOf(event)
    if (seen.has(key)) continue
    seen.add(key)
    latest = Math.max(latest, event.at)
  }
  return latest
}

/** When the application last made progress. Repeated outputs and commits do not count, or a retry loop would never end a run. */
function findLastProgress({ events, spec, history, inputs }: KafkaRunState): number {
  if (!hasInputSource(spec))
    return latestTime([...events.faultsEnded, ...events.report.filter(({ what }) => what === "acknowledged")])
  const known = new Set(inputs.map(({ id }) => id))
  const ends = new Map(inputs.map(({ place }) => [place?.partition, (place?.offset ?? 0) + 1]))
  const arrivals = history.map(({ output: { at, sink }, ids }) => ({
    at,
    key: `${sink} ${ids.filter((id) => known.has(id))}`,
  }))
  const certain = Math.max(
    latestTime(events.faultsEnded),
    findLatestNewKeyTime(events.input, ({ id, outcome }) => `${outcome} ${id}`),
    findLatestNewKeyTime(arrivals, ({ key }) => key),
    findLatestNewKeyTime(
      events.commit,
      ({ partition, to }) => `${partition} ${Math.min(to, ends.get(partition) ?? 0)}`,
    ),
  )
  // Other outputs can be aggregates or updates, but also heartbeats that never end.
  const other = history.findLast(
    ({ output, ids }) => (ids.length === 0 || spec.expect === "baseline") && output.at < certain + spec.timeout,
  )
  return Math.max(certain, other?.output.at ?? 0)
}

const progress = new WeakMap<KafkaRunState, number>()
const progressAt = (run: KafkaRunState): number => cached(progress, run, () => findLastProgress(run))

const quietSince = (run: KafkaRunState): number =>
  Math.max(progressAt(run), latestTime([...run.events.up, ...run.events.expiry]))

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

/** Without faults, nobody knows yet which outputs are due. So the run waits until no more come. */
function decideEndWithoutFaults(run: KafkaRunState, quietSeconds: number): RunEndReason | undefined {
  const { spec, inputs, missing, matches } = run
  const complete = completeSinks(run)
  const isBaseline = spec.expect === "baseline"
  const needsAll = isBaseline || spec.results !== undefined || spec.processed !== undefined
  const isComplete = needsAll
    ? regularSinks(spec).every((sink) => complete.includes(sink))
    : mainSinks(spec).every((sink) => matches.has(sink))
  const isPassed = inputs.every(run.isPassed)
  if (missing.length === 0 && isComplete && (!isBaseline || (isPassed && quietSeconds > 1))) return "caught-up"
  const { drained } = computeWaits({ ...spec, waits: "briefly" })
  const uncalibratedWait = spec.waits === "briefly" ? drained : lateOutputWait(spec.timeout)
  const wait = spec.profile
    ? Math.min(drained, gapMarginSeconds + gapFactor * spec.profile.longestGap)
    : uncalibratedWait
  if (quietSeconds > wait && (isPassed || (missing.length === 0 && !isBaseline))) return "drained"
  // Some applications never commit the inputs that they skip.
  return isBaseline &&
    quietSeconds > spec.timeout + silentSeconds &&
    run.stored.length > 0 &&
    inputs.every(run.deliveries)
    ? "drained"
    : undefined
}

function decideConsumerEnd(run: KafkaRunState, quietSeconds: number): RunEndReason | undefined {
  const { events, spec, inputs, missing, exempt, isPassed } = run
  const isBaseline = spec.expect === "baseline"
  const isDone = isBaseline ? run.difference === undefined : missing.length === 0
  if (
    isDone &&
    spec.properties.includes("commits-catch-up") &&
    !inputs.every((input) => run.isCommitted(input) || exempt.has(input.id))
  )
    return undefined
  if (events.fault.length === 0 && !(isBaseline ? spec.profile?.baseline : spec.profile))
    return decideEndWithoutFaults(run, quietSeconds)
  const isQuiet = quietSeconds > computeWaits(spec).drained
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
  if (crashes.some(({ clash }) => clash !== undefined || spec.properties.includes("never-crashes"))) return true
  // The first start may fail only because its topics are being created.
  return crashes.length > 1 && events.fault.length + stored.length === 0
}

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
  const starting = living.find(({ instance }) => !events.up.some((one) => one.instance === instance))
  if (starting) return now > starting.at + spec.startTimeout ? "never-started" : undefined
  if (events.faultsEnded.length === 0) return undefined
  const quietSeconds = now - quietSince(run)
  const isGone = living.length === 0 && events.exit.at(-1)?.restarts === false
  if (!hasInputSource(spec) && (isGone || (living.length > 0 && hasProducedEnough(run, quietSeconds))))
    return "caught-up"
  const ending = events.inputEnded.length > 0 ? decideConsumerEnd(run, quietSeconds) : undefined
  if (ending || isGone) return ending ?? "exited"
  const since = progressAt(run)
  return events.exit.filter(({ isRequested, at }) => !isRequested && at > since).length >= crashesMax
    ? "crash-loop"
    : decideEndByTime(run, quietSeconds)
}

/** The run as if it had ended, once it has stalled for the timeout. The run itself waits longer. */
export function asStalled(run: KafkaRunState, now: number): KafkaRunState | undefined {
  const spec: RunSpecification = { ...run.spec, waits: "briefly" }
  if (now - quietSince(run) <= spec.timeout || decideEnd({ ...run, spec }, now) !== "stalled") return undefined
  return computeRunState(
    { ...structuredClone(run.events), end: [{ ending: "stalled", at: now, number: Number.POSITIVE_INFINITY }] },
    spec,
  )
}

/** Whether the application may be waiting for the timeout of a member that is gone, which can take minutes. */
export function mayAwaitTimeouts(run: KafkaRunState, now: number): boolean {
  const { events, spec } = run
  return (
    events.fault.length > 0 &&
    events.faultsEnded.length > 0 &&
    events.expiry.length < expiriesMax &&
    now - quietSince(run) > Math.max(silentSeconds, memberExpiryWait(spec.timeout), spec.slow + 1)
  )
}
