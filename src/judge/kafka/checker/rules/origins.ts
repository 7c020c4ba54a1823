import { groupedBy } from "../../../../collections.ts"
import type { Blame } from "../blames.ts"
import { type Batch, type Entry, endOf, isRefused } from "../facts.ts"
import type { Cluster, Partition } from "../partition.ts"

/** One record of a batch. */
interface Sent {
  readonly batch: Batch
  readonly index: number
}

const recordsOf = (batch: Batch): readonly Sent[] => batch.values.map((_, index) => ({ batch, index }))
const byValue = (batches: readonly Batch[]) =>
  groupedBy(batches.flatMap(recordsOf), ({ batch, index }) => batch.values[index])

/**
 * Finds the request that sent each record which no acknowledgement has placed. Returns the batches whose records cannot be
 * told from others of the same value.
 */
export function findOrigins(cluster: Cluster, partition: Partition): ReadonlySet<Batch> {
  const { settings, blames, notes } = cluster
  const homeless = byValue(partition.batches.filter((one) => one.entries[0] === undefined && !isRefused(one)))
  const alike = new Set<Batch>()
  let all: ReturnType<typeof byValue> | undefined

  for (const [value, entries] of groupedBy(orphansOf(partition), (entry) => entry.value)) {
    const candidates = homeless.get(value) ?? []
    const take = newMatcher(candidates)
    if (candidates.length > 1) {
      for (const { batch } of candidates) alike.add(batch)
      notes.count("repeatedValues", entries.length)
    }
    for (const entry of entries) {
      const sent = take(entry)
      if (sent !== undefined) {
        sent.batch.entries[sent.index] = entry
        if (candidates.length === 1) Object.assign(entry, sent)
        continue
      }
      all ??= byValue(partition.batches)
      const others = all.get(value) ?? []
      const [only] = others
      if (only !== undefined && others.length === 1 && !settings.otherProducers) {
        Object.assign(entry, only)
        // A record that is read at another offset is doubled, not lost.
        const original = only.batch.entries[only.index]
        if (original !== undefined && !settings.retries) original.read ??= entry.read
      }
      if (!settings.otherProducers && !isCopy(entry, others, settings.retries))
        blames.add({ ...withoutOrigin(entry, others), part: partition.name, offset: entry.offset })
    }
  }
  return alike
}

/** The entries without a batch, in the order of their offsets. */
function orphansOf({ log, deleted, strays }: Partition): readonly Entry[] {
  const orphans = [...strays.values()]
  for (const { entries } of [...deleted.map((one) => one.log), log])
    for (const entry of entries.values()) if (entry.batch === undefined) orphans.push(entry)
  return orphans.sort((a, b) => a.offset - b.offset)
}

/** Gives each entry the record that was acknowledged at its offset, or else the earliest one that may be anywhere. */
function newMatcher(candidates: readonly Sent[]): (entry: Entry) => Sent | undefined {
  const claims = groupedBy(candidates, ({ batch, index }) => (isPinned(batch) ? batch.claimed + index : undefined))
  const free = claims.get(undefined) ?? []
  let taken = 0
  return ({ offset, by }) => {
    const isInTime = ({ batch }: Sent): boolean => batch.sentAt <= endOf(by)
    const claim = claims.get(offset)?.[0]
    if (claim !== undefined && isInTime(claim)) return claim
    const next = free[taken]
    if (next === undefined || !isInTime(next)) return undefined
    taken += 1
    return next
  }
}

/** A batch that was acknowledged with acks=1 can be lost, and then be written elsewhere when it is sent again. */
export const isPinned = (batch: Batch): batch is Batch & { readonly claimed: number } =>
  batch.claimed !== undefined && batch.requests === 1

/** Whether an entry is a record that has its place already: at the same offset, or anywhere if producers retry. */
function isCopy({ offset, by }: Entry, others: readonly Sent[], retries: boolean): boolean {
  return others.some(({ batch, index }) =>
    retries ? !isRefused(batch) && batch.sentAt <= endOf(by) : batch.entries[index]?.offset === offset,
  )
}

/** Why none of the requests with the value of an entry can have written it. */
function withoutOrigin({ by }: Entry, others: readonly Sent[]): Omit<Blame, "part"> {
  const written = others.find(({ batch, index }) => batch.entries[index] !== undefined || isPinned(batch))
  const promise = "consumers-read-what-was-sent"
  if (written !== undefined && written.batch.sentAt <= endOf(by)) {
    const { batch, index } = written
    const matters = [batch.place, batch.entries[index]?.by, by]
    return { promise: "records-appear-once", anomaly: "duplicate", matters }
  }
  const [first] = others
  if (first !== undefined && first.batch.sentAt <= endOf(by))
    return { promise, anomaly: "G1a", matters: [first.batch.place, by] }
  return { promise, anomaly: first && "G1c-realtime", matters: [by] }
}
