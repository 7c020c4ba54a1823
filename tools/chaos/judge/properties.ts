import { formatCount, formatList } from "../../../src/support/text.ts"
import { describeExit, isFatalExit } from "../core/events.ts"
import type { ApplicationProperty } from "../types.ts"
import { listOverdue } from "./commits.ts"
import { formatContent } from "./differences.ts"
import { awaitsReader, crashesMax } from "./ending.ts"
import { findCrashes, isTopic, type RunEndReason, sinks } from "./events.ts"
import { isForFailures, isOvertaken, isOwnInput, type MissingInput } from "./ledger.ts"
import type { KafkaRunState } from "./run-state.ts"
import {
  checkCleanRebalance,
  checkExactlyOnce,
  checkOrder,
  type RecordCheckResult,
  type RecordFinding,
} from "./sequences.ts"
import { hasInputSource, namedSinks } from "./specification.ts"
import { computeWaits } from "./waits.ts"

/* The check of each property on Kafka. A check returns how many records it has examined, and the first violation. */

const describeRecords = ([id, ...more]: readonly string[], message: string): RecordFinding | undefined =>
  id === undefined
    ? undefined
    : {
        id,
        message: `${id} ${message}${more.length > 0 ? `. The same is true of ${formatCount(more.length, "other record")}` : ""}`,
      }

/** Why the run ended before the application had caught up. */
function explainStall({ events: { end }, spec }: KafkaRunState): string | undefined {
  const causes: Partial<Record<RunEndReason, string>> = {
    exited: "the application has ended",
    "crash-loop": `the application has crashed ${crashesMax} times in a row`,
    repeating: "the application keeps reprocessing the same record",
    stalled: `the application has made no progress for ${Math.round(computeWaits(spec).stalled)} s`,
  }
  return end[0] && causes[end[0].ending]
}

/** The inputs that will not be delivered again, and those whose output has vanished from a topic. */
export function findLostInputs(run: KafkaRunState): readonly MissingInput[] {
  const { events, spec, missing, history, isPassed } = run
  if (events.end[0]?.ending === "stalled" && awaitsReader(run)) return []
  if (spec.expect === "baseline" || events.end[0]?.ending === "crashed") return []
  const written = new Set(
    history.flatMap(({ output, ids }) => (isTopic(output.sink) ? ids.map((id) => `${output.sink} ${id}`) : [])),
  )
  // The final query of `--results` can be the first to show one half of a failed request. The run has not waited for
  // the other half then, so it is not counted as lost.
  const awaited = missing.filter(({ input }) => input.outcome === "accepted" || events.end[0]?.ending !== "caught-up")
  return awaited.filter(
    (gap) => isPassed(gap.input) || gap.sinks.some((sink) => written.has(`${sink} ${gap.input.id}`)),
  )
}

function checkNothingLost({ events, spec, sinksOf }: KafkaRunState): RecordCheckResult {
  const where = namedSinks(spec)
  const ids = new Set(
    events.report.filter(({ what }) => what === "acknowledged" && where.length > 0).map(({ id }) => id),
  )
  const lost = [...ids].filter((id) => [...(sinksOf.get(id) ?? [])].every((sink) => sink === sinks.reports))
  return [ids.size, describeRecords(lost, `was acknowledged, and is not in ${where.join(" or ")}`)]
}

function checkAtLeastOnce(run: KafkaRunState): RecordCheckResult {
  const lost = findLostInputs(run)
  const input = lost[0]?.input
  const lacking = lost[0]?.sinks ?? []
  const has = [...(run.sinksOf.get(input?.id ?? "") ?? [])]
  const message =
    lacking.length === 0
      ? "was never processed"
      : `is ${has.length > 0 ? `in ${formatList(has)}, but ` : ""}missing from ${lacking.join(" and ")}`
  return [
    run.inputs.filter(({ outcome }) => outcome === "accepted").length,
    describeRecords(
      lost.map((gap) => gap.input.id),
      message,
    ),
  ]
}

function checkOnlyWhatWasSent({ events, spec, inputs, stored, history }: KafkaRunState): RecordCheckResult {
  // Any output could stem from a record that the application has made up, and written to its own input.
  if (history.some((one) => isOwnInput(spec, one))) return [0]
  // An output is unexplained only if all that was sent is known. A producer must report its sends for that, and the id
  // that a service gave to a failed request is unknown.
  const isKnown = hasInputSource(spec)
    ? !events.input.some(({ outcome }) => outcome === "unknown") &&
      !inputs.some(({ topic, outcome }) => !topic && outcome === "offered")
    : events.report.some(({ what }) => what === "sent")
  // A query or a log can have a heading, and a dead letter may hold only an error.
  const traceable = stored.filter(
    ({ output: { sink } }) => isKnown && (sink === sinks.reports || (isTopic(sink) && !isForFailures(spec, sink))),
  )
  const output = traceable.find(({ ids }) => ids.length === 0)?.output
  const what = output?.place
    ? `${output.place.partition} has a record with ${formatContent(output)}`
    : `the application has processed ${output?.value}`
  return [traceable.length, output && { message: `${what}, which nobody sent` }]
}

/**
 * A difference counts only if the application has passed all inputs, or has caught up. Otherwise it may only be late.
 * Duplicates cannot explain a missing output (`isLoss`) or a value that is too old or too low (`isBehind`).
 */
function checkSameAsBaseline({
  comparisons,
  difference,
  inputs,
  isPassed,
  deliveries,
  events,
}: KafkaRunState): RecordCheckResult {
  if (difference === undefined) return [comparisons]
  if (!inputs.every(isPassed) && events.end[0]?.ending !== "caught-up") return [0]
  const repeats = difference.isLoss || difference.isBehind ? [] : inputs.filter((input) => deliveries(input) > 1)
  const remark = `. This may come from duplicates, which at-least-once delivery allows: Kafka delivered ${formatCount(repeats.length, "input")} again`
  return [comparisons, { id: difference.id, message: `${difference.message}${repeats.length > 0 ? remark : ""}` }]
}

/**
 * Violated if the run ended in a stall while inputs were open. `backlog` is a topic that the application both writes
 * and consumes, and in which an input may be waiting.
 */
function checkCatchesUp(run: KafkaRunState): RecordCheckResult {
  const { events, spec, missing, inputs, difference } = run
  const stuck = explainStall(run)
  if (stuck === undefined) return [1]
  const isWaiting = (input: MissingInput["input"]): boolean =>
    difference || !spec.profile?.baseline ? !run.isPassed(input) : run.deliveries(input) === 0
  const waiting = spec.expect === "baseline" ? inputs.filter(isWaiting) : missing.map(({ input }) => input)
  const id = (waiting.find((input) => !run.isConsumed(input)) ?? waiting[0])?.id
  if (id === undefined) return [1, events.inputEnded.length === 0 ? { message: stuck } : undefined]
  if (spec.expect !== "baseline" && !run.backlog && isOvertaken(run, id))
    return [
      1,
      {
        id,
        message: `${id} is still unprocessed, although the application has processed later inputs of its partition`,
      },
    ]
  return [
    1,
    {
      id,
      message: `${id} is still unprocessed: ${stuck}${run.backlog ? `, and has not caught up with ${run.backlog}` : ""}`,
    },
  ]
}

function checkCommitsCatchUp(run: KafkaRunState): RecordCheckResult {
  const { events, inputs } = run
  // A commit during the final shutdown comes too late.
  const [open] = listOverdue(run, events.end[0]?.number ?? 0)
  return [
    inputs.filter(({ place }) => place).length,
    explainStall(run) && open
      ? describeRecords([open.id], "is processed, but its offset stays uncommitted")
      : undefined,
  ]
}

/** The check of each property, on a run that has ended. */
export const propertyChecks: Readonly<Record<ApplicationProperty, (run: KafkaRunState) => RecordCheckResult>> = {
  "nothing-lost": checkNothingLost,
  "at-least-once": checkAtLeastOnce,
  "only-what-was-sent": checkOnlyWhatWasSent,
  "same-as-baseline": checkSameAsBaseline,
  "catches-up": checkCatchesUp,
  order: checkOrder,
  "clean-rebalance": checkCleanRebalance,
  "exactly-once": checkExactlyOnce,
  "commits-catch-up": checkCommitsCatchUp,
  "never-crashes": ({ events }) => {
    const crash = findCrashes(events)[0] ?? events.exit.find(isFatalExit)
    return [1, crash && { message: describeExit(crash) }]
  },
}
