import type { Place } from "../../../checker.ts"
import type { Anomaly } from "../../properties.ts"
import type { Blame } from "../blames.ts"
import { type Entry, endOf, type FinalRead, type Skip } from "../facts.ts"
import { keptBy } from "../partition.ts"
import { rightAt } from "../reads.ts"
import { firstIn, owedTo, type SortedLog } from "./sorted.ts"

/** A record that must be visible is missing from these reads. */
export function missing(
  { partition }: SortedLog,
  entry: Entry,
  anomaly: Anomaly | undefined,
  reads: readonly (Place | undefined)[],
): Blame {
  const outcome = entry.batch?.transaction?.outcome
  return {
    property: outcome?.is === "visible" ? "one-outcome" : keptBy(entry),
    anomaly,
    part: partition.name,
    offset: entry.offset,
    matters: [entry.batch?.durability && entry.batch.place, entry.by, outcome?.by, ...reads],
    allowed: rightAt(entry),
  }
}

export const isUnread = ({ read }: Entry): boolean => read === undefined

/** No reader passes over a record that it must be shown. */
export function checkSkips(log: SortedLog): void {
  const { skips, blames, partition } = log
  const unread = { ...log, all: log.all.filter(isUnread), visible: log.visible.filter(isUnread) }
  for (const skip of skips) {
    const { read, position, to } = skip
    const from = Math.max(skip.from, partition.start)
    const entry = firstIn(owedTo(log, read.isolation), from, to)
    if (entry === undefined) continue
    const reads = [position?.by, read.by]
    const lost = firstIn(owedTo(unread, read.isolation), from, to)
    if (lost !== undefined) blames.add(missing(log, lost, "lost-write", reads))
    const blame = missing(log, entry, anomalyOf(skip), reads)
    const { outcome, shown } = entry.batch?.transaction ?? {}
    if (entry.committedRead === undefined && outcome?.is === "committed" && shown !== undefined)
      blames.add({ ...missing(log, entry, undefined, [shown, ...reads]), property: "one-outcome" })
    if (read.isPoll) blames.add({ ...blame, property: "polls-skip-nothing" })
    else if (lost !== entry) blames.add(blame)
  }
}

const anomalyOf = ({ position }: Skip): Anomaly => (position === undefined ? "int-poll-skip" : "poll-skip")

/**
 * Some final read reaches every record that was known when any was sent. One alone may end early: it may be a page, or come from
 * a follower that is late. If each offset has a record, high watermarks count too.
 */
export function checkFinalReads(log: SortedLog, isDense: boolean): void {
  const { finals, blames, partition } = log
  for (const isolation of new Set(finals.map((one) => one.isolation))) {
    const own = finals.filter((one) => one.isolation === isolation)
    const last = own.reduce((a, b) => (b.by[0] > a.by[0] ? b : a))
    const furthest = (isolation === "read_committed" ? own : finals).reduce(further)
    const from = Math.max(furthest.end, partition.start)
    const isKnown = (by: Place): boolean => endOf(by) < last.by[0]
    const known = log.marks.reduce((most, { offset, by }) => (isKnown(by) ? Math.max(most, offset) : most), -1)
    const entry = owedTo(log, isolation).find(
      ({ offset, batch }) =>
        offset >= from &&
        (offset <= known || (batch?.durability !== undefined && isKnown(batch.place))) &&
        (batch?.transaction?.commit?.[0] ?? 0) < last.by[0],
    )
    if (entry !== undefined) {
      const beyond = finals.find(({ end }) => end > entry.offset)
      const blame = missing(log, entry, isUnread(entry) ? "unseen" : undefined, [last.by, beyond?.by])
      blames.add({ ...blame, isAtEnd: true, ...(beyond && { property: "transactions-end" }) })
      continue
    }
    const mark = isDense ? log.marks.find(({ offset, by }) => offset >= from && isKnown(by)) : undefined
    if (mark === undefined) continue
    const matters = [mark.by, last.by]
    const allowed = `a record at offset ${from}`
    blames.add({
      property: "consumers-read-what-stays",
      part: partition.name,
      offset: from,
      matters,
      allowed,
      isAtEnd: true,
    })
  }
}

const further = (a: FinalRead, b: FinalRead): FinalRead => (b.end >= a.end ? b : a)
