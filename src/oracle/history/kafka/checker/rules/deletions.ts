// The durability check for a partition whose topic may have been deleted and created again. With n deletions there can
// be n + 1 logs, so an offset can show at most that many different records. A record that the final read lacks must
// have been in one of the older logs.

import { groupBy } from "../../../../../support/collections.ts"
import { endOf, type ObservedBatch, type ObservedRecord } from "../facts.ts"
import { durabilityProperty, newEntry, type PartitionHistory } from "../partition.ts"
import { describeRecord } from "../reads.ts"
import { deletedBelow } from "../record-deletions.ts"
import type { KafkaViolations } from "../violations.ts"
import { findFirstIndex } from "./sorted.ts"

/**
 * A topic is deleted some time after the request, and brokers that miss it continue with the old log. So nobody knows from which log
 * a response comes, except that a final read shows the newest. Each other record must fit into one of the older logs.
 */
export function checkDeleted(
  violations: KafkaViolations,
  partition: PartitionHistory,
  isDense: boolean,
  isWhole: boolean,
): void {
  const { name: part, deletions, lateFinals, batches } = partition
  const written = batches.flatMap(copiesOf)
  const finals = isWhole ? lateFinals.filter(({ by }) => by[0] > (deletions.at(-1)?.[0] ?? 0)) : []
  const newest = new Set(finals.flatMap(({ entries }) => entries))
  const isCovered = newCoverage(finals)
  const last = finals.at(-1)?.by
  /** Whether a record was known before the last final read, which should have shown it and did not. */
  const isGone = (entry: ObservedRecord): boolean =>
    last !== undefined &&
    endOf(entry.by) < last[0] &&
    entry.offset >= deletedBelow(partition, last) &&
    isCovered(entry.offset) &&
    entry.batch?.transaction === undefined &&
    !newest.has(entry)
  // If the final read still shows the first log, no deletion has happened, so no older log can hold a record.
  const olderLogs = isDense && showsFirstLog(partition, written, newest) ? 0 : deletions.length
  for (const [offset, entries] of groupBy(listDurableRecords(partition), (entry) => entry.offset)) {
    const gone = entries.filter(isGone)
    // A dense older log has at most the written records that are not in the newest one, which limits its offsets.
    const isBeyondOlderLogs = isDense && offset >= written.length - newest.size
    const entry = gone.at(-1) ?? entries[0]
    const violation = { property: durabilityProperty(entry), part, offset }
    if (entries.length > deletions.length + 1)
      violations.add({
        ...violation,
        anomaly: "inconsistent-offsets",
        matters: entries.slice(0, deletions.length + 2).map(({ by }) => by),
      })
    else if (gone.length > (isBeyondOlderLogs ? 0 : olderLogs))
      violations.add({
        ...violation,
        matters: [...gone.map(({ by }) => by), last],
        allowed: describeRecord(entry),
        isAtEnd: true,
      })
  }
}

/**
 * Whether a final read would have shown a record at an offset: the offset lies within one of their responses, or beyond
 * all of them.
 */
function newCoverage(finals: PartitionHistory["lateFinals"]): (offset: number) => boolean {
  const pages = finals
    .map(({ from, entries }) => ({ from, to: Math.max(from, (entries.at(-1)?.offset ?? -1) + 1) }))
    .sort((a, b) => a.from - b.from || a.to - b.to)
  const end = pages.reduce((most, { to }) => Math.max(most, to), 0)
  return (offset) => offset >= end || offset < (pages[findFirstIndex(pages, ({ from }) => from > offset) - 1]?.to ?? 0)
}

/** The records that were read or acknowledged with acks=all, each value at an offset once. */
function listDurableRecords({ log, strays, batches }: PartitionHistory): readonly ObservedRecord[] {
  const unread = new Map<string, ObservedRecord>()
  for (const batch of batches) {
    const { durability, claimed, values, place } = batch
    if (durability === undefined || claimed === undefined) continue
    for (const [index, value] of values.entries()) {
      const offset = claimed + index
      const key = `${claimed + index} ${value}`
      if (!strays.has(key) && log.entries.get(offset)?.value !== value)
        unread.set(key, { ...newEntry(offset, value, place), batch })
    }
  }
  return [...log.entries.values(), ...strays.values(), ...unread.values()]
}

/** The values of a batch, once for each request that may have written it. */
const copiesOf = ({ values, requests, refusals }: ObservedBatch): readonly string[] =>
  Array.from({ length: requests - refusals }, () => values).flat()

/** Whether one of these records was in the log before any deletion was requested, and only one request has its value. */
function showsFirstLog(
  { log }: PartitionHistory,
  written: readonly string[],
  shown: ReadonlySet<ObservedRecord>,
): boolean {
  const values = groupBy(written, (value) => value)
  return [...shown].some((entry) => log.entries.get(entry.offset) === entry && values.get(entry.value)?.length === 1)
}
