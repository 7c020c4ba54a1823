// Handles a produce response that guarantees durability. With acks=all, the batch must stay at the returned offset, so
// it is entered into the log that the checker reconstructs. That is a violation if the batch already has another
// offset, if another record is there, or if the offset is not above all that were known when the batch was sent.

import type { OperationLines } from "../../checker.ts"
import { type DurableOffset, lengthOf, type ObservedBatch, type ObservedRecord } from "./facts.ts"
import {
  checkLength,
  durableLog,
  getOrAddEntry,
  type KafkaCheckerState,
  newOverwriteViolation,
  type PartitionHistory,
} from "./partition.ts"
import type { KafkaViolation } from "./violations.ts"

/** Puts a batch into its log, since it was acknowledged with acks=all. */
export function acknowledge(
  cluster: KafkaCheckerState,
  partition: PartitionHistory,
  batch: ObservedBatch,
  offset: number | undefined,
  by: OperationLines,
): void {
  if (batch.durability !== "given") batch.place = by
  batch.durability = "given"
  if (offset === undefined) return
  const log = durableLog(cluster, partition)
  const violation = log && findContradiction(partition, batch, offset, by)
  // The batch gets no entries, so its offset is only remembered as `claimed`.
  if (log === undefined || violation !== undefined) {
    if (violation === undefined) checkLength(cluster, partition, offset + batch.values.length, by)
    else cluster.violations.add(violation)
    batch.claimed = offset
    return
  }
  if (batch.entries[0] === undefined) partition.placed += batch.values.length
  for (const [index, value] of batch.values.entries()) {
    const entry = getOrAddEntry(log, offset + index, value, by)
    entry.batch = batch
    entry.index = index
    batch.entries[index] = entry
  }
}

/** Why the batch cannot be at this offset of the log. */
function findContradiction(
  partition: PartitionHistory,
  batch: ObservedBatch,
  offset: number,
  by: OperationLines,
): KafkaViolation | undefined {
  const [first] = batch.entries
  if (first !== undefined && first.offset !== offset && !batch.mayRepeat) {
    const allowed = `offset ${first.offset}`
    return {
      property: "records-appear-once",
      anomaly: "duplicate",
      part: partition.name,
      matters: [batch.place, by],
      allowed,
    }
  }
  for (const [index, value] of batch.values.entries()) {
    const entry = partition.log.entries.get(offset + index)
    if (entry !== undefined && (entry.value !== value || isOfAnother(entry, batch)))
      return newOverwriteViolation(partition, entry, by, describeFreeOffsets(partition, batch))
  }
  const { after } = batch
  return after !== undefined && offset <= after.offset
    ? newOrderViolation(partition, batch, after, by, describeFreeOffsets(partition, batch))
    : undefined
}

/** Batches with the same `sentAt` are one batch that was sent again. */
const isOfAnother = ({ batch: owner }: ObservedRecord, { sentAt }: ObservedBatch): boolean =>
  owner !== undefined && owner.sentAt !== sentAt

/** A batch lies before an offset that was known to stay when it was sent. */
export function newOrderViolation(
  { name }: PartitionHistory,
  batch: ObservedBatch,
  after: DurableOffset,
  by: OperationLines,
  allowed?: string,
): KafkaViolation {
  // A mark is either an entry, which may have a batch, or a high watermark, which has none.
  const earlier = (after as Partial<ObservedRecord>).batch
  return {
    property: "records-keep-their-order",
    anomaly: earlier?.request.process === batch.request.process ? "nonmonotonic-send" : undefined,
    part: name,
    offset: after.offset,
    matters: [after.by, batch.place, by],
    allowed,
  }
}

/**
 * The offsets that the response could have given, for the report. If every other record that was sent is refused or has
 * its offset, only the end of the log is left.
 */
function describeFreeOffsets(
  { log, sent, refused, placed }: PartitionHistory,
  { values, after }: ObservedBatch,
): string {
  const isAlone = sent - refused - placed <= values.length
  return isAlone ? `offset ${lengthOf(log)}` : `a free offset from ${(after?.offset ?? -1) + 1} on`
}
