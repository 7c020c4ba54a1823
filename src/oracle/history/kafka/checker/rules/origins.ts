// Traces each record that was read to the request that sent it. An acknowledgement with acks=all and an offset has
// already done that for most records. The others (orphans) are matched by value. An orphan without a possible sender is
// a violation: nobody sent it, its request was refused, or it is a duplicate.

import { groupBy } from "../../../../../support/collections.ts"
import { endOf, isPinned, isRefused, type ObservedBatch, type ObservedRecord } from "../facts.ts"
import type { KafkaCheckerState, PartitionHistory } from "../partition.ts"
import type { KafkaViolation } from "../violations.ts"

/** One record of a batch. */
interface Sent {
  readonly batch: ObservedBatch
  readonly index: number
}

/** Finds the request that sent each record which no acknowledgement has placed. */
export function findOrigins({ settings, violations, notes }: KafkaCheckerState, partition: PartitionHistory): void {
  const orphans = groupBy(findOrphans(partition, settings.otherProducers), ({ value }) => value)
  if (orphans.size === 0) return
  const senders = groupBy(findRecords(partition, orphans), ({ batch, index }) => batch.values[index])
  // A new topic, or a leader that lacks the batch, takes a resend for a new batch.
  const forgets = partition.mayBeDeleted || settings.uncleanElection
  /** The record, once for each copy that its requests can have written and that has no known offset yet. */
  const copiesOf = (one: Sent): readonly Sent[] => {
    const { requests, refusals, mayRepeat } = one.batch
    const written = Math.min(requests - refusals, forgets ? requests : 1)
    return Array.from({ length: written - (placeOf(one) && !mayRepeat ? 1 : 0) }, () => one)
  }
  for (const [value, entries] of orphans) {
    const all = senders.get(value) ?? []
    const candidates = all.flatMap(copiesOf)
    // A record of somebody else may have any value.
    if (candidates.length > 1 || settings.otherProducers) markAlike(candidates, entries.length)
    if (candidates.length > 1 || (settings.otherProducers && candidates.some(({ batch }) => batch.isWritten)))
      notes.count("repeatedValues", entries.length)
    if (settings.otherProducers) continue
    const take = newMatcher(candidates)
    const wrong = entries.find((entry) => {
      const sent = take(entry)
      if (sent !== undefined && candidates.length === 1) own(entry, sent)
      return sent === undefined && !all.some((one) => placeOf(one)?.offset === entry.offset)
    })
    if (wrong !== undefined)
      violations.add({ ...explainOrphan(wrong, all), part: partition.name, offset: wrong.offset })
  }
}

const placeOf = ({ batch, index }: Sent): ObservedRecord | undefined => batch.entries[index]

/**
 * Marks batches that have the same value. If fewer such records were `read` than acknowledged, the batches that were
 * acknowledged last count as the unread ones (`surplus`), because they fit the most offsets.
 */
function markAlike(candidates: readonly Sent[], read: number): void {
  for (const { batch } of candidates) batch.likeness = "alike"
  const required = [...new Set(candidates.map(({ batch }) => batch))].filter(
    (one) => one.durability === "given" && one.values.length === 1 && !one.transaction && !one.entries[0],
  )
  for (const batch of required.sort((a, b) => endOf(a.place) - endOf(b.place)).slice(read)) batch.likeness = "surplus"
}

function own(entry: ObservedRecord, { batch, index }: Sent): void {
  entry.batch = batch
  entry.index = index
  batch.entries[index] ??= entry
}

/** The entries without a batch, in the order in which they were shown. Beside other producers, only our own values matter. */
function findOrphans({ log, strays, batches }: PartitionHistory, otherProducers: boolean): readonly ObservedRecord[] {
  const ours = otherProducers
    ? new Set(batches.flatMap(({ values, entries }) => (entries[0] ? [] : values)))
    : undefined
  const orphans: ObservedRecord[] = []
  for (const entries of [strays, log.entries])
    for (const entry of entries.values())
      if (entry.batch === undefined && ours?.has(entry.value) !== false) orphans.push(entry)
  return orphans.sort((a, b) => endOf(a.by) - endOf(b.by))
}

function findRecords({ batches }: PartitionHistory, values: ReadonlyMap<string, unknown>): readonly Sent[] {
  const records: Sent[] = []
  for (const batch of batches)
    for (let index = 0; index < batch.values.length; index += 1)
      if (values.has(batch.values[index] as string)) records.push({ batch, index })
  return records
}

/**
 * Gives each entry the record that was acknowledged at its offset, or one that may be there several times, or else the earliest
 * one that is still free.
 */
function newMatcher(candidates: readonly Sent[]): (entry: ObservedRecord) => Sent | undefined {
  const byOffset = new Map<number, Sent>()
  // In reverse, so that the first of several records at one offset stays in the map.
  for (const one of candidates.toReversed()) if (isPinned(one.batch)) byOffset.set(one.batch.claimed + one.index, one)
  const repeated = candidates.find(({ batch }) => batch.mayRepeat)
  const free = candidates.filter(({ batch }) => !isPinned(batch)).reverse()
  return ({ offset, by }) => {
    const sent = [byOffset.get(offset), repeated, free.at(-1)].find((one) => one && one.batch.sentAt <= endOf(by))
    if (sent === free.at(-1)) free.pop()
    return sent
  }
}

/** Why none of the requests with the value of an entry can have written it. */
function explainOrphan(entry: ObservedRecord, all: readonly Sent[]): Omit<KafkaViolation, "part"> {
  const { by, read } = entry
  const property = "consumers-read-what-was-sent"
  const [first] = all
  // The entry gets its only possible batch despite the violation, because a read of it still shows that the batch's
  // transaction is committed.
  if (first !== undefined && all.length === 1) Object.assign(entry, first)
  if (first === undefined || first.batch.sentAt > endOf(by))
    return { property, anomaly: first && "G1c-realtime", matters: [by] }
  const written = all.find(({ batch }) => !isRefused(batch) && batch.sentAt <= endOf(by))
  if (written === undefined) return { property, anomaly: "G1a", matters: [first.batch.place, by] }
  const original = placeOf(written)
  // The original counts as read, so that a record which is read at another offset is reported as a duplicate, and not as
  // lost.
  if (original !== undefined) original.read ??= read
  return { property: "records-appear-once", anomaly: "duplicate", matters: [written.batch.place, original?.by, by] }
}
