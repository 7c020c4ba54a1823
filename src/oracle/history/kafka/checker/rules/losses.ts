// The rules that find lost records. A durable record is lost if a reader passed over its offset, or if the final reads
// end before it. The property that is reported depends on why the record had to be there, and on whether a poll missed
// it.

import type { OperationLines } from "../../../checker.ts"
import type { JepsenAnomaly } from "../../properties.ts"
import { endOf, type ObservedFinalRead, type ObservedRecord, type SkippedRange } from "../facts.ts"
import { durabilityProperty } from "../partition.ts"
import { describeRecord } from "../reads.ts"
import { deletedBelow, deletedInSkip, hasFailedFinalRead } from "../record-deletions.ts"
import type { KafkaViolation } from "../violations.ts"
import { findFirstInRange, requiredFor, type SortedLog } from "./sorted.ts"

/** A record that must be visible is missing from these reads. */
export function newLossViolation(
  { partition }: SortedLog,
  entry: ObservedRecord,
  anomaly: JepsenAnomaly | undefined,
  reads: readonly (OperationLines | undefined)[],
): KafkaViolation {
  const outcome = entry.batch?.transaction?.outcome
  return {
    // If only a read shows that the transaction committed, the missing record means that it is only partly visible.
    property: outcome?.is === "visible" ? "one-outcome" : durabilityProperty(entry),
    anomaly,
    part: partition.name,
    offset: entry.offset,
    matters: [entry.batch?.durability && entry.batch.place, entry.by, outcome?.by, ...reads],
    allowed: describeRecord(entry),
  }
}

export const isUnread = ({ read }: ObservedRecord): boolean => read === undefined

/**
 * No reader passes over a record that it must be shown. One skip can give several violations, because the report keeps
 * one of each kind: a record that nobody ever read, a transaction that is only partly visible, and the skip itself.
 */
export function checkSkips(log: SortedLog): void {
  const { skips, violations, partition } = log
  const unread = { ...log, all: log.all.filter(isUnread), visible: log.visible.filter(isUnread) }
  for (const skip of skips) {
    const { read, position, to } = skip
    const from = Math.max(skip.from, deletedInSkip(partition, skip))
    const entry = findFirstInRange(requiredFor(log, read.isolation), from, to)
    if (entry === undefined) continue
    const reads = [position?.by, read.by]
    const lost = findFirstInRange(requiredFor(unread, read.isolation), from, to)
    if (lost !== undefined) violations.add(newLossViolation(log, lost, "lost-write", reads))
    const violation = newLossViolation(log, entry, anomalyOf(skip), reads)
    const { outcome, shown } = entry.batch?.transaction ?? {}
    if (entry.committedRead === undefined && outcome?.is === "committed" && shown !== undefined)
      violations.add({ ...newLossViolation(log, entry, undefined, [shown, ...reads]), property: "one-outcome" })
    if (read.isPoll) violations.add({ ...violation, property: "polls-skip-nothing" })
    else if (lost !== entry) violations.add(violation)
  }
}

const anomalyOf = ({ position }: SkippedRange): JepsenAnomaly =>
  position === undefined ? "int-poll-skip" : "poll-skip"

/**
 * Some final read must reach every record that was known when the last of them was sent. A single one may end early,
 * because it may be a page, or come from a follower that lags. In a dense log, the offsets that only a high watermark
 * has shown count too.
 */
export function checkFinalReads(log: SortedLog, isDense: boolean): void {
  const { finals, violations, partition } = log
  for (const isolation of new Set(finals.map((one) => one.isolation))) {
    const own = finals.filter((one) => one.isolation === isolation)
    const last = own.reduce((a, b) => (b.by[0] > a.by[0] ? b : a))
    const furthest = (isolation === "read_committed" ? own : finals).reduce(further)
    const from = Math.max(furthest.end, deletedInFinalReads(log))
    const isKnown = (by: OperationLines): boolean => endOf(by) < last.by[0]
    const known = log.marks.reduce((most, { offset, by }) => (isKnown(by) ? Math.max(most, offset) : most), -1)
    const entry = requiredFor(log, isolation).find(
      ({ offset, batch }) =>
        offset >= from &&
        (offset <= known || (batch?.durability !== undefined && isKnown(batch.place))) &&
        (batch?.transaction?.commit?.[0] ?? 0) < last.by[0],
    )
    if (entry !== undefined) {
      // If a read with another isolation level got further, the record is there, and an open transaction hides it.
      const beyond = finals.find(({ end }) => end > entry.offset)
      const violation = newLossViolation(log, entry, isUnread(entry) ? "unseen" : undefined, [last.by, beyond?.by])
      violations.add({ ...violation, isAtEnd: true, ...(beyond && { property: "transactions-end" }) })
      continue
    }
    const mark = isDense ? log.marks.find(({ offset, by }) => offset >= from && isKnown(by)) : undefined
    if (mark === undefined) continue
    const matters = [mark.by, last.by]
    const allowed = `a record at offset ${from}`
    violations.add({
      property: "consumers-read-what-stays",
      part: partition.name,
      offset: from,
      matters,
      allowed,
      isAtEnd: true,
    })
  }
}

/**
 * The offset below which a deletion explains that the final reads lack a record. It explains nothing beyond the start
 * that a response shows.
 */
function deletedInFinalReads({ finals, partition }: SortedLog): number {
  if (hasFailedFinalRead(partition)) return deletedBelow(partition)
  return finals.reduce((most, { by, startsBy }) => Math.max(most, Math.min(startsBy, deletedBelow(partition, by))), 0)
}

const further = (a: ObservedFinalRead, b: ObservedFinalRead): ObservedFinalRead => (b.end >= a.end ? b : a)
