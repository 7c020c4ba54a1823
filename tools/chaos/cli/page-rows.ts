import { groupBy } from "../../../src/support/collections.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { truncateLine } from "../../../src/support/text.ts"
import type { DrawnTimeline, TimelineBar, TimelineRow } from "../page/data.ts"
import type { RunTimeline, RunTimelineEntry } from "../types.ts"

/*
 * Lays out the timeline of a run for the HTML page: one row for each event, with its log lines, and a bar for each
 * instance and each lasting fault.
 */

type Event = Omit<RunTimelineEntry, "kind"> & Pick<TimelineRow, "kind">

/** A pause of this many seconds gets its own row, because rows are not to scale. */
const longWait = 2
/** Characters of a log line. The log file has the rest. */
const lineMax = 1000

/** Lays out a run as rows. `violation` is the sentence of its failure. */
export function layOutTimeline(timeline: RunTimeline, violation?: string): DrawnTimeline {
  const events = insertWaits(foldRepeatedErrors(collectEvents(timeline, violation)))
  const bars = barsByRow(events)
  const logs = groupBy(timeline.log, (line) => events.findLast(({ kind, at }) => kind !== "wait" && at <= line.at))
  const rows = events.map((event, index) => ({
    ...event,
    says: escapeControlCharacters(event.says),
    bars: bars[index] ?? [],
    log: (logs.get(event) ?? []).map((one) => ({
      ...one,
      line: truncateLine(escapeControlCharacters(one.line.replaceAll("\t", "    ")), lineMax),
    })),
  }))
  return { lanes: timeline.lanes, record: timeline.record && escapeControlCharacters(timeline.record), rows }
}

/** The entries in order, with the start and the end of the run, and the end of each long fault. */
function collectEvents({ entries, seconds }: RunTimeline, violation: string | undefined): readonly Event[] {
  const events = entries.map((entry): Event => (entry.says === violation ? { ...entry, kind: "violation" } : entry))
  const recoveries = entries.flatMap(({ kind, at, until = at, says }): Event[] =>
    kind === "fault" && until - at >= longWait && until < seconds
      ? [{ kind: "note", at: until, lanes: [], says: `the fault ends: ${says}` }]
      : [],
  )
  const start: Event = { kind: "note", at: 0, lanes: [], says: "the run starts" }
  const end: Event = {
    kind: violation ? "violation" : "note",
    at: seconds,
    lanes: [],
    says: violation ?? "the run ends",
  }
  const isEnded = events.some(({ kind }) => kind === "violation")
  return [start, ...events, ...recoveries, ...(isEnded ? [] : [end])].sort((a, b) => a.at - b.at)
}

/** Retries repeat the same errors. Each gets one row, until an event of another kind comes between. */
function foldRepeatedErrors(events: readonly Event[]): readonly Event[] {
  let stretch = 0
  const groups = groupBy(events, ({ kind, says }) => {
    if (kind === "error") return `${stretch} ${says}`
    stretch += 1
    return stretch
  })
  return [...groups.values()].map((same) => ({
    ...same[0],
    lanes: [...new Set(same.flatMap(({ lanes }) => lanes))],
    says: same[0].says + (same.length > 1 ? ` (repeats until ${same.at(-1)?.at.toFixed(1)} s)` : ""),
  }))
}

function insertWaits(events: readonly Event[]): readonly Event[] {
  return events.flatMap((event, index): Event[] => {
    const wait = event.at - (events[index - 1] ?? event).at
    if (wait < longWait) return [event]
    return [{ kind: "wait", at: event.at - wait / 2, lanes: [], says: `${wait.toFixed(1)} s later` }, event]
  })
}

/**
 * For each row, the bars that pass through it. An event with an end time (`until`) has a bar on each of its lanes. So
 * has the `life` of an instance, whose bar lasts to the last row if it has no end.
 */
function barsByRow(events: readonly Event[]): readonly (readonly TimelineBar[])[] {
  const spans = events.flatMap(({ kind, lanes, until }, first) => {
    if (until === undefined && kind !== "life") return []
    const last = events.findLastIndex(({ at }) => at <= (until ?? Number.POSITIVE_INFINITY))
    return lanes.map((lane) => ({ kind, lane, first, last }))
  })
  return events.map((_, row) =>
    spans
      .filter(({ first, last }) => first <= row && row <= last)
      .map(({ kind, lane, first, last }) => ({ kind, lane, isFirst: row === first, isLast: row === last })),
  )
}
