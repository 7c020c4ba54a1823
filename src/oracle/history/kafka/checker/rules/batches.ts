// Two rules that add records to the reconstructed log after the last line, and report those that do not fit: the unread
// records of a batch that was read in part, and records whose acknowledgement depended on their transaction's commit.

import type { ObservedBatch, ObservedLog, ObservedRecord } from "../facts.ts"
import { isCommitted } from "../facts.ts"
import { getOrAddEntry, type KafkaCheckerState, newOverwriteViolation, type PartitionHistory } from "../partition.ts"
import { describeRecord } from "../reads.ts"

/** A batch is written as a whole. So one record that was read shows where the others are. */
export function placeNeighbours({ violations }: KafkaCheckerState, partition: PartitionHistory): void {
  if (partition.mayBeDeleted) return
  const { log } = partition
  for (const batch of partition.batches) {
    if (batch.values.length === 1 || batch.mayRepeat) continue
    const known = batch.entries.find((entry) => entry?.batch === batch && log.entries.get(entry.offset) === entry)
    if (known === undefined) continue
    const { offset, index, by } = known
    // A record cannot be at a lower offset than its index, because its batch would then begin before offset 0.
    const misfit = offset < index ? { entry: known, index } : place(log, batch, offset - index, by)
    if (misfit === undefined) continue
    const allowed =
      offset < index
        ? undefined
        : describeRecord({ value: batch.values[misfit.index] as string, offset: offset - index + misfit.index })
    const matters = [batch.place, by, misfit.entry.by]
    violations.add({ property: "records-keep-their-order", part: partition.name, offset, matters, allowed })
  }
}

/** Puts the records into the log whose acknowledgements count now that their transaction is known to be committed. */
export function placeCommitted({ violations }: KafkaCheckerState, partition: PartitionHistory): void {
  for (const batch of partition.batches) {
    const { durability, transaction, claimed } = batch
    if (durability !== "if committed") continue
    batch.durability = transaction !== undefined && isCommitted(transaction) ? "given" : undefined
    const misfit =
      batch.durability && claimed !== undefined && !partition.mayBeDeleted
        ? place(partition.log, batch, claimed, batch.place)
        : undefined
    // A record of the batch that lies elsewhere is a duplicate, and blamed as that.
    if (misfit === undefined || misfit.entry.batch === batch) continue
    const violation = newOverwriteViolation(partition, misfit.entry, batch.place)
    violations.add({ ...violation, matters: [...violation.matters, transaction?.outcome?.by] })
  }
}

/** Puts a batch at an offset. Returns the first of its records that does not fit, with the entry that is in the way. */
function place(
  log: ObservedLog,
  batch: ObservedBatch,
  first: number,
  by: ObservedRecord["by"],
): { readonly entry: ObservedRecord; readonly index: number } | undefined {
  for (const [index, value] of batch.values.entries()) {
    const placed = batch.entries[index]
    if (placed?.batch === batch && placed.offset !== first + index) return { entry: placed, index }
    const entry = getOrAddEntry(log, first + index, value, by)
    if (entry.value !== value) return { entry, index }
    if (entry.batch === undefined) batch.entries[index] = Object.assign(entry, { batch, index })
  }
  return undefined
}
