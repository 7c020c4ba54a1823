import { groupBy } from "../../../src/support/collections.ts"
import { describeInstances, type NumberedTimelineEntry, newEntry } from "../core/entries.ts"
import { type KafkaRunEvent, type KafkaRunEvents, sinks } from "../judge/events.ts"
import { buildIdIndex, matchOutputs } from "../judge/matching.ts"
import type { KafkaRunState } from "../judge/run-state.ts"
import { coversInput, findSkips } from "./trace.ts"

/* Turns the events of a run on Kafka into timeline entries. Of the records, only those that show the failure appear. */

const laneOf = (broker: number | undefined): string | undefined =>
  broker === undefined ? undefined : `broker ${broker}`

/** The instance that was started last before an event. */
const instanceAt = ({ start }: KafkaRunEvents, { number }: Pick<NumberedTimelineEntry, "number">): string | undefined =>
  start.findLast((one) => one.number < number)?.instance

function describeFaults({ events, spec }: KafkaRunState): readonly NumberedTimelineEntry[] {
  const ends = new Map(events.recovery.map(({ of, at }) => [of, at]))
  const untilOf = ({ fault: { kind }, number }: KafkaRunEvent<"fault">): number | undefined => {
    if (kind === "broker-down") return Number.POSITIVE_INFINITY
    if (kind === "kill" || kind === "stop") return undefined
    return ends.get(number)
  }
  return [
    ...events.fault.flatMap((one) =>
      one.message ? { ...newEntry("fault", one, one.message, ...one.lanes), until: untilOf(one) } : [],
    ),
    ...events.work.map((one) =>
      newEntry(
        "fault",
        one,
        `${one.instance} ${one.fault === "slow" ? `takes ${spec.slow} s` : "fails"} to process ${one.id}`,
        one.instance,
      ),
    ),
    ...[...groupBy(events.waiting, ({ timeout }) => timeout).values()]
      .filter(([first]) => !first.isTransaction)
      .map(([first]) => newEntry("note", first, `the group waits for a ${first.timeout}`, instanceAt(events, first))),
  ]
}

const formatRange = ({ from, to }: KafkaRunEvent<"fetch">): string =>
  from === to - 1 ? `offset ${from}` : `offsets ${from} to ${to - 1}`

/** With a baseline, any skipped input can be the one that makes the difference. */
function describeSkips(
  { events, inputs, spec }: KafkaRunState,
  ids: readonly string[],
): readonly NumberedTimelineEntry[] {
  const affected = inputs.filter(({ id }) => spec.expect === "baseline" || ids.includes(id))
  return findSkips(events)
    .filter((skip) => affected.some((input) => coversInput(skip, input)))
    .map((one) =>
      newEntry(
        "record",
        one,
        `${one.instance} starts at the latest offset of ${one.partition}, and skips ${formatRange(one)}`,
        one.instance,
        laneOf(one.broker),
      ),
    )
}

/**
 * The entries for an input, its fetches and the commits past it. Unless it is lost, a commit that stops just before it
 * is shown too, since that explains a duplicate.
 */
function describeInput(
  { events, inputs }: KafkaRunState,
  id: string,
  isLoss: boolean,
): readonly NumberedTimelineEntry[] {
  const input = inputs.find((one) => one.id === id)
  const all = events.input.filter((one) => one.id === id)
  if (!input?.place)
    return all.flatMap((one) =>
      one.message ? newEntry("record", one, `${id}: ${one.message}`, instanceAt(events, one)) : [],
    )
  const { partition, offset, broker } = input.place
  // The events whose range of offsets has the input. `more` extends the range. A commit can move backwards, so either
  // end may be the lower one.
  const covering = (some: readonly KafkaRunEvent<"fetch">[], more = 0): readonly KafkaRunEvent<"fetch">[] =>
    some.filter(
      (one) =>
        one.partition === partition &&
        Math.min(one.from, one.to) <= offset &&
        offset < Math.max(one.from, one.to) + more,
    )

  return [
    newEntry(
      "record",
      all[0] ?? input,
      `${id} is the input at offset ${offset} of ${partition}${input.message ? `, with ${input.message}` : ""}`,
      laneOf(broker),
    ),
    ...covering(events.fetch).map((one) =>
      newEntry(
        "record",
        one,
        `${one.instance} fetches ${formatRange(one)} of ${partition}`,
        laneOf(one.broker),
        one.instance,
      ),
    ),
    ...covering(events.commit, isLoss ? 0 : 1).map((one) =>
      newEntry(
        "record",
        one,
        `offset ${one.to} of ${partition} is committed${one.to === offset ? `, so ${id} is next` : ""}`,
        one.instance,
        laneOf(one.broker),
      ),
    ),
  ]
}

/** The aborted outputs of an input, in the topics that it never reached. */
function describeAborts(
  { events, inputs, spec, history }: KafkaRunState,
  id: string,
): readonly NumberedTimelineEntry[] {
  const aborted = events.abort.flatMap(({ outputs, instance, at, number }) =>
    outputs.map((output) => ({ ...output, at, number, by: instance, slot: "" })),
  )
  return [...groupBy(aborted, ({ sink }) => sink)].flatMap(([sink, outputs]) => {
    if (history.some(({ output, ids }) => output.sink === sink && ids.includes(id))) return []
    const { idsOf } = matchOutputs(outputs, buildIdIndex(inputs), spec.profile?.links.get(sink), spec.idField)
    return outputs
      .filter((one) => idsOf(one).includes(id))
      .map((one) => newEntry("record", one, `${id} was written to ${sink}, but its transaction is aborted`, one.by))
  })
}

function describeOutputs({ events, history }: KafkaRunState, id: string): readonly NumberedTimelineEntry[] {
  const outputs = history.filter(({ ids }) => ids.includes(id)).map(({ output }) => output)
  return [
    ...events.report
      .filter((one) => one.id === id)
      .map((one) =>
        newEntry(
          "record",
          one,
          `${one.instance} ${one.what === "sent" ? `sends ${id}` : `reports ${id} as ${one.what}`}`,
          one.instance,
        ),
      ),
    ...outputs.map((one) => {
      const { sink, place, by = instanceAt(events, one) } = one
      const message =
        sink === sinks.reports
          ? `${by} processes ${id}`
          : `${id} appears in ${place ? `${place.partition} at offset ${place.offset}` : sink}`
      return newEntry(
        "record",
        one,
        outputs.find((other) => other.sink === sink) === one ? message : `${message}, again`,
        by,
        laneOf(place?.broker),
      )
    }),
  ]
}

/** The faults, the instances, and what happened to the records that show a failure. */
export function buildEntries(
  run: KafkaRunState,
  ids: readonly string[],
  isLoss: boolean,
): readonly NumberedTimelineEntry[] {
  const { events } = run
  const steps = ids.flatMap((id) => [
    ...describeInput(run, id, isLoss),
    ...describeAborts(run, id),
    ...describeOutputs(run, id),
  ])
  return [
    ...describeFaults(run),
    ...describeInstances(events),
    ...events.error
      .filter(({ number }) => number > (events.fault[0]?.number ?? 0))
      .filter(({ api }) => !isLoss || /Produce|Commit|EndTxn/.test(api))
      .map((one) =>
        newEntry("error", one, `${one.api} from ${one.instance} fails with ${one.error}`, laneOf(one.broker)),
      ),
    ...describeSkips(run, ids),
    // One fetch, commit or output can be about both records.
    ...[...groupBy(steps, ({ number }) => number).values()].map(([first]) => first),
  ].sort((one, other) => one.number - other.number)
}
