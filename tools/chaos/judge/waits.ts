import { cached } from "../../../src/support/collections.ts"
import type { KafkaRunEvent } from "./events.ts"
import type { KafkaRunState } from "./run-state.ts"
import type { RunSpecification } from "./specification.ts"
import { hasInputSource } from "./specification.ts"

/*
 * How long a run waits for the application, and what counts as progress. Each wait is a fraction or a multiple of
 * `timeout`, so that one option scales all of them.
 */

/** An application that has committed all its inputs has little left to do, so this is the shortest wait. */
const drainWait = (timeout: number): number => timeout / 6
/** Repeated attempts at one record already indicate a loop, so this wait is shorter than that for a stall. */
export const repeatWait = (timeout: number): number => timeout / 3
/** Longer than `drainWait`, for an application that may have an outbox, or whose pace is not known yet. */
export const lateOutputWait = (timeout: number): number => timeout / 2
/** Many clients retry after 30 or 60 s, so a stall gets more than twice the timeout to resolve. */
const stallWait = (timeout: number): number => 2.5 * timeout

/** Timing varies between runs, so a wait is this multiple of the longest output gap that calibration has seen. */
export const gapFactor = 2

/** For how many seconds the application must be quiet before a run ends in each way. */
interface Waits {
  readonly drained: number
  readonly repeating: number
  readonly stalled: number
}

/** `waits` is `briefly` in the reruns of a known failure, and `long` in the second attempt at an undecided run. */
export function computeWaits({
  timeout,
  lossTimeout,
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
  const repeating = repeatWait(timeout)
  const longest = Math.max(timeout, lossTimeout ?? 0)
  if (waits === "briefly") {
    const drained = hasStore && output.length > 0 ? Math.max(usual, lateOutputWait(timeout)) : usual
    return { drained: lossTimeout ?? drained, repeating, stalled: longest }
  }
  const drained = waits === "long" || hasStore ? timeout : usual
  return { drained: lossTimeout ?? drained, repeating, stalled: stallWait(longest) }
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

/**
 * When the application last made progress. Repeated outputs and commits do not count, or a retry loop would never end a
 * run.
 */
function findLastProgress({ events, spec, history, inputs }: KafkaRunState): number {
  if (!hasInputSource(spec))
    return latestTime([...events.faultsEnded, ...events.report.filter(({ what }) => what === "acknowledged")])
  const known = new Set(inputs.map(({ id }) => id))
  // The offset after the last input of each partition. Commits beyond it are no progress, because they cover no input.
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
  // An output that names no new input may be an aggregate, which is progress, or a heartbeat that never ends. So such
  // outputs extend the run by at most one timeout.
  const other = history.findLast(
    ({ output, ids }) => (ids.length === 0 || spec.expect === "baseline") && output.at < certain + spec.timeout,
  )
  return Math.max(certain, other?.output.at ?? 0)
}

const progress = new WeakMap<KafkaRunState, number>()
export const progressAt = (run: KafkaRunState): number => cached(progress, run, () => findLastProgress(run))

/** When the application last made progress, or an instance connected, became ready or began to read. */
export const quietSince = (run: KafkaRunState): number =>
  Math.max(progressAt(run), latestTime([...run.events.up, ...run.events.atWork, ...run.events.ready]))

/** The errors after which a producer sends the same records again. */
const retriableErrors =
  /^(NOT_LEADER|NOT_ENOUGH|REQUEST_TIMED_OUT|OUT_OF_ORDER_SEQUENCE|UNKNOWN_(TOPIC|PRODUCER)|CONCURRENT_TRANSACTIONS)/

/** When a producer was last seen retrying, within its delivery timeout. */
export function findLastRetry(run: KafkaRunState): number {
  const deadline = progressAt(run) + run.spec.deliveryTimeout
  return latestTime(
    run.events.error.filter(({ api, error, at }) => api === "Produce" && at < deadline && retriableErrors.test(error)),
  )
}

/**
 * When a matching coordinator timeout was last seen running. One that began long after the last progress is ignored: it
 * did not cause the stall, and new ones could keep the run waiting for ever.
 */
export function findLastWait(run: KafkaRunState, isMeant: (wait: KafkaRunEvent<"waiting">) => boolean): number {
  const deadline = progressAt(run) + stallWait(run.spec.timeout)
  return latestTime(run.events.waiting.filter((wait) => wait.since < deadline && isMeant(wait)))
}
