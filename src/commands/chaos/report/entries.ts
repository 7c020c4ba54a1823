import { type Entry, entry, ofInstances } from "../core/entries.ts"
import { type Events, type RunEvent, sinks } from "../judge/events.ts"
import type { Standing } from "../judge/standing.ts"

const laneOf = (broker: number | undefined): string | undefined =>
  broker === undefined ? undefined : `broker ${broker}`

/** The instance that was started last before an event. */
const instanceAt = ({ start }: Events, { number }: Pick<Entry, "number">): string | undefined =>
  start.findLast((one) => one.number < number)?.instance

function ofFaults({ events, spec }: Standing): readonly Entry[] {
  const ends = new Map(events.recovery.map(({ of, at }) => [of, at]))
  const untilOf = ({ fault: { kind }, number }: RunEvent<"fault">): number | undefined => {
    if (kind === "broker-down") return Number.POSITIVE_INFINITY
    if (kind === "kill" || kind === "stop") return undefined
    return ends.get(number)
  }
  return [
    ...events.fault.flatMap((one) =>
      one.says ? { ...entry("fault", one, one.says, ...one.lanes), until: untilOf(one) } : [],
    ),
    ...events.work.map((one) =>
      entry(
        "fault",
        one,
        `${one.instance} ${one.fault === "slow" ? `takes ${spec.slow} s` : "fails"} to process ${one.id}`,
        one.instance,
      ),
    ),
    ...events.expiry.map((one) =>
      entry("note", one, "unresponsive members and open transactions time out", instanceAt(events, one)),
    ),
  ]
}

/** How an input got to the application. A commit of its own offset matters only for a duplicate. */
function ofInput({ events, inputs }: Standing, id: string, isLoss: boolean): readonly Entry[] {
  const input = inputs.find((one) => one.id === id)
  const all = events.input.filter((one) => one.id === id)
  if (!input?.place)
    return all.flatMap((one) => (one.says ? entry("record", one, `${id}: ${one.says}`, instanceAt(events, one)) : []))
  const { partition, offset, broker } = input.place
  const covering = (some: readonly RunEvent<"fetch">[], more = 0): readonly RunEvent<"fetch">[] =>
    some.filter(
      (one) =>
        one.partition === partition &&
        Math.min(one.from, one.to) <= offset &&
        offset < Math.max(one.from, one.to) + more,
    )
  const range = ({ from, to }: RunEvent<"fetch">): string =>
    from === to - 1 ? `offset ${from}` : `offsets ${from} to ${to - 1}`
  return [
    entry(
      "record",
      all[0] ?? input,
      `${id} is the input at offset ${offset} of ${partition}${input.says ? `, with ${input.says}` : ""}`,
      laneOf(broker),
    ),
    ...covering(events.fetch).map((one) =>
      entry("record", one, `${one.instance} fetches ${range(one)} of ${partition}`, laneOf(one.broker), one.instance),
    ),
    ...covering(events.commit, isLoss ? 0 : 1).map((one) =>
      entry(
        "record",
        one,
        `offset ${one.to} of ${partition} is committed${one.to === offset ? `, so ${id} is next` : ""}`,
        one.instance,
        laneOf(one.broker),
      ),
    ),
    ...covering(events.latest).map((one) =>
      entry(
        "record",
        one,
        `${one.instance} requests the latest offset of ${partition}, which is ${one.to}`,
        one.instance,
        laneOf(one.broker),
      ),
    ),
  ]
}

function ofOutputs({ events, history }: Standing, id: string): readonly Entry[] {
  const outputs = history.filter(({ ids }) => ids.includes(id)).map(({ output }) => output)
  return [
    ...events.report
      .filter((one) => one.id === id)
      .map((one) =>
        entry(
          "record",
          one,
          `${one.instance} ${one.what === "sent" ? `sends ${id}` : `reports ${id} as ${one.what}`}`,
          one.instance,
        ),
      ),
    ...outputs.map((one) => {
      const { sink, place, by = instanceAt(events, one) } = one
      const says =
        sink === sinks.reports
          ? `${by} processes ${id}`
          : `${id} appears in ${place ? `${place.partition} at offset ${place.offset}` : sink}`
      return entry(
        "record",
        one,
        outputs.find((other) => other.sink === sink) === one ? says : `${says}, again`,
        by,
        laneOf(place?.broker),
      )
    }),
  ]
}

/** The faults, the instances, and what happened to the record that shows a failure. */
export function entriesOf(run: Standing, id: string | undefined, isLoss: boolean): readonly Entry[] {
  const { events } = run
  return [
    ...ofFaults(run),
    ...ofInstances(events),
    ...events.error
      .filter(({ number }) => number > (events.fault[0]?.number ?? 0))
      .filter(({ api }) => !isLoss || /Produce|Commit/.test(api))
      .map((one) => entry("error", one, `${one.api} from ${one.instance} fails with ${one.error}`, laneOf(one.broker))),
    ...(id === undefined ? [] : [...ofInput(run, id, isLoss), ...ofOutputs(run, id)]),
  ].sort((one, other) => one.number - other.number)
}
