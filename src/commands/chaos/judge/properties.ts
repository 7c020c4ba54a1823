import { formatCount, formatList } from "../../../support/text.ts"
import { exitText } from "../core/events.ts"
import type { ApplicationProperty } from "../types.ts"
import { contentText } from "./differences.ts"
import { crashesMax, waitsOf } from "./ending.ts"
import { crashesIn, type Ending, isTopic, sinks } from "./events.ts"
import { type Gap, isForFailures } from "./ledger.ts"
import { type Finding, inOrder, type Judged, once, onceWhileClean } from "./sequences.ts"
import { isFed, namedSinks } from "./specification.ts"
import type { Standing } from "./standing.ts"

const about = ([id, ...more]: readonly string[], says: string): Finding | undefined =>
  id === undefined
    ? undefined
    : {
        id,
        says: `${id} ${says}${more.length > 0 ? `. The same is true of ${formatCount(more.length, "other record")}` : ""}`,
      }

/** Why the run ended before the application had caught up. */
function stuckIn({ events: { end }, spec }: Standing): string | undefined {
  const causes: Partial<Record<Ending, string>> = {
    exited: "the application has ended",
    "crash-loop": `the application has crashed ${crashesMax} times in a row`,
    repeating: "the application keeps reprocessing the same record",
    stalled: `the application has made no progress for ${Math.round(waitsOf(spec).stalled)} s`,
  }
  return end[0] && causes[end[0].ending]
}

/** The inputs that will not be delivered again, and those whose output has vanished from a topic. */
export function lostIn({ events, spec, missing, history, isPassed }: Standing): readonly Gap[] {
  if (spec.expect === "baseline" || events.end[0]?.ending === "crashed") return []
  const written = new Set(
    history.flatMap(({ output, ids }) => (isTopic(output.sink) ? ids.map((id) => `${output.sink} ${id}`) : [])),
  )
  // The last query can show the first half of a failed request, and then nobody has waited for the second.
  const awaited = missing.filter(({ input }) => input.outcome === "accepted" || events.end[0]?.ending !== "caught-up")
  return awaited.filter(
    (gap) => isPassed(gap.input) || gap.sinks.some((sink) => written.has(`${sink} ${gap.input.id}`)),
  )
}

function nothingLost({ events, spec, sinksOf }: Standing): Judged {
  const where = namedSinks(spec)
  const ids = new Set(
    events.report.filter(({ what }) => what === "acknowledged" && where.length > 0).map(({ id }) => id),
  )
  const lost = [...ids].filter((id) => [...(sinksOf.get(id) ?? [])].every((sink) => sink === sinks.reports))
  return [ids.size, about(lost, `was acknowledged, and is not in ${where.join(" or ")}`)]
}

function atLeastOnce(run: Standing): Judged {
  const lost = lostIn(run)
  const input = lost[0]?.input
  const lacking = lost[0]?.sinks ?? []
  const has = [...(run.sinksOf.get(input?.id ?? "") ?? [])]
  const says =
    lacking.length === 0
      ? "was never processed"
      : `is ${has.length > 0 ? `in ${formatList(has)}, but ` : ""}missing from ${lacking.join(" and ")}`
  return [
    run.inputs.filter(({ outcome }) => outcome === "accepted").length,
    about(
      lost.map((gap) => gap.input.id),
      says,
    ),
  ]
}

function onlyWhatWasSent({ events, spec, inputs, stored }: Standing): Judged {
  // Acknowledgements alone do not say all that was sent, and a failed request does not say which id it got.
  const isKnown = isFed(spec)
    ? !events.input.some(({ outcome }) => outcome === "unknown") &&
      !inputs.some(({ topic, outcome }) => !topic && outcome === "offered")
    : events.report.some(({ what }) => what === "sent")
  // A query or a log can have a heading, and a dead letter may hold only an error.
  const traceable = stored.filter(
    ({ output: { sink } }) => isKnown && (sink === sinks.reports || (isTopic(sink) && !isForFailures(spec, sink))),
  )
  const output = traceable.find(({ ids }) => ids.length === 0)?.output
  const what = output?.place
    ? `${output.place.partition} has a record with ${contentText(output)}`
    : `the application has processed ${output?.value}`
  return [traceable.length, output && { says: `${what}, which nobody sent` }]
}

function sameAsBaseline({ comparisons, difference, inputs, isPassed, deliveries, events }: Standing): Judged {
  if (difference === undefined) return [comparisons]
  if (!inputs.every(isPassed) && events.end[0]?.ending !== "caught-up") return [0]
  const repeats = difference.isLoss || difference.isBehind ? [] : inputs.filter((input) => deliveries(input) > 1)
  const remark = `. This may come from duplicates, which at-least-once delivery allows: Kafka delivered ${formatCount(repeats.length, "input")} again`
  return [comparisons, { id: difference.id, says: `${difference.says}${repeats.length > 0 ? remark : ""}` }]
}

/** Whether the application has gone on to later inputs of the same partition. */
export function isOvertaken({ inputs, sinksOf }: Standing, id: string): boolean {
  const partition = inputs.find((input) => input.id === id)?.place?.partition
  const last = inputs.findLast(({ place }) => place && place.partition === partition)
  return last !== undefined && sinksOf.has(last.id) && !sinksOf.has(id)
}

function catchesUp(run: Standing): Judged {
  const { events, spec, missing, inputs, difference } = run
  const stuck = stuckIn(run)
  if (stuck === undefined) return [1]
  const isWaiting = (input: Gap["input"]): boolean =>
    difference || !spec.learnt?.baseline ? !run.isPassed(input) : run.deliveries(input) === 0
  const waiting = spec.expect === "baseline" ? inputs.filter(isWaiting) : missing.map(({ input }) => input)
  const id = (waiting.find((input) => !run.isConsumed(input)) ?? waiting[0])?.id
  if (id === undefined) return [1, events.fed.length === 0 ? { says: stuck } : undefined]
  if (spec.expect !== "baseline" && !run.backlog && isOvertaken(run, id))
    return [
      1,
      { id, says: `${id} is still unprocessed, although the application has processed later inputs of its partition` },
    ]
  return [
    1,
    {
      id,
      says: `${id} is still unprocessed: ${stuck}${run.backlog ? `, and has not caught up with ${run.backlog}` : ""}`,
    },
  ]
}

function commitsCatchUp(run: Standing): Judged {
  const { events, inputs, excused } = run
  // A commit during the final shutdown comes too late.
  const committed = new Map(
    events.commit
      .filter(({ number }) => number < (events.end[0]?.number ?? 0))
      .map(({ partition, to }) => [partition, to]),
  )
  const open = inputs.find(
    ({ id, place }) => place && !excused.has(id) && place.offset >= (committed.get(place.partition) ?? 0),
  )
  return [
    inputs.filter(({ place }) => place).length,
    stuckIn(run) && open ? about([open.id], "is processed, but its offset stays uncommitted") : undefined,
  ]
}

/** The check of each property, on a run that has ended. */
export const checkOf: Readonly<Record<ApplicationProperty, (run: Standing) => Judged>> = {
  "nothing-lost": nothingLost,
  "at-least-once": atLeastOnce,
  "only-what-was-sent": onlyWhatWasSent,
  "same-as-baseline": sameAsBaseline,
  "catches-up": catchesUp,
  order: inOrder,
  "clean-rebalance": onceWhileClean,
  "exactly-once": once,
  "commits-catch-up": commitsCatchUp,
  "never-crashes": ({ events }) => [1, crashesIn(events).map((crash) => ({ says: exitText(crash) }))[0]],
}
