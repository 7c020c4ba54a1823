// The rules about the order within a log. A record that was sent after another was acknowledged must have a higher
// offset, the records of a transaction keep the order in which they were sent, and leader epochs never decrease.

import { newOrderViolation } from "../acknowledgements.ts"
import { endOf, type ObservedBatch, type ObservedRecord, type ObservedTransaction } from "../facts.ts"
import { findFirstIndex, type SortedLog } from "./sorted.ts"

const property = "records-keep-their-order"

/** An entry with its batch. Of the copies that retries make, only one counts. */
export type AttributedRecord = ObservedRecord & { readonly batch: ObservedBatch }
export const isAttributed = (entry: ObservedRecord): entry is AttributedRecord =>
  entry.batch?.entries[entry.index] === entry

/** Finds the first entry that was sent after a line. */
export function newSentAfter({ all }: SortedLog): (line: number) => AttributedRecord | undefined {
  const latest: AttributedRecord[] = []
  for (const entry of all)
    if (entry.batch !== undefined && entry.batch.sentAt > (latest.at(-1)?.batch.sentAt ?? 0))
      latest.push(entry as AttributedRecord)
  return (line) => latest[findFirstIndex(latest, ({ batch }) => batch.sentAt > line)]
}

/**
 * Checks three orders: a record lies above all offsets that were durable when it was sent, it lies below all records
 * that were sent after its acknowledgement, and it follows the earlier records of its transaction. Batches with
 * sequence numbers are exempt from the third, because sequences.ts checks their order.
 */
export function checkOrder(log: SortedLog): void {
  const { partition, violations } = log
  const sentAfter = newSentAfter(log)
  const lastOf = new Map<ObservedTransaction, AttributedRecord>()
  for (const entry of log.all) {
    const { batch, offset, by } = entry
    if (batch === undefined) continue
    const { after, transaction } = batch
    if (after !== undefined && offset <= after.offset) violations.add(newOrderViolation(partition, batch, after, by))
    if (!isAttributed(entry)) continue
    // A leader that acknowledges a batch, even with acks=1, has all earlier records, so no later batch can lie before it.
    // But a batch with acks=1 may be lost, and then be written again at a later offset if it was sent several times.
    const isFixed = batch.durability !== undefined || (batch.isWritten && batch.requests === 1 && !batch.mayRepeat)
    const later = isFixed ? sentAfter(endOf(batch.place)) : undefined
    if (later !== undefined && later.offset < offset) {
      const violation = newOrderViolation(partition, later.batch, entry, later.by)
      violations.add({ ...violation, matters: [batch.place, ...violation.matters] })
    }
    if (transaction === undefined || batch.mayRepeat || batch.request.sequence !== undefined) continue
    const before = lastOf.get(transaction)
    lastOf.set(transaction, entry)
    if (before !== undefined && before.batch.sentAt > batch.sentAt) {
      const matters = [batch.place, before.batch.place, by, before.by]
      violations.add({ property, anomaly: "int-nonmonotonic-send", part: partition.name, offset, matters })
    }
  }
}

/** A log does not go back to an earlier leader epoch. */
export function checkEpochs({ all, violations, partition }: SortedLog): void {
  let before: ObservedRecord["epoch"]
  for (const { epoch, offset } of all) {
    if (epoch === undefined) continue
    if (before !== undefined && before.epoch > epoch.epoch)
      violations.add({ property: "one-leader-per-epoch", part: partition.name, offset, matters: [before.by, epoch.by] })
    before = epoch
  }
}
