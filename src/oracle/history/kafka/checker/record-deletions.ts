// Follows `delete-records`, and tells the rules below which offset a reader may have found records deleted. A deletion
// excuses a missing record only if it was not refused, and was requested before the reader got its response.

import type { OperationLines } from "../../checker.ts"
import type { HistoryLine } from "../../read/line.ts"
import type { KafkaEvent } from "../events.ts"
import { classifyWrite } from "../responses.ts"
import { endOf, type SkippedRange } from "./facts.ts"
import { type KafkaCheckerState, type PartitionHistory, partitionOf, type RecordDeletion } from "./partition.ts"
import { findFirstIndex } from "./rules/sorted.ts"

interface RecordDeletions {
  onRequest(line: HistoryLine<KafkaEvent>): void
  onResponse(line: HistoryLine<KafkaEvent>, by: OperationLines): void
  /** Call this before the rules run. */
  end(): void
}

interface DeletionRequest {
  readonly partition: PartitionHistory
  /** Undefined for a deletion up to the high watermark. */
  readonly offset: number | undefined
  /** The line by which it has taken effect, and how many records were sent by then. */
  done?: { readonly line: number; readonly sent: number }
}

const unbounded = Number.POSITIVE_INFINITY

export function newRecordDeletions(cluster: KafkaCheckerState): RecordDeletions {
  /** The requests that were not refused, by their line. */
  const requests = new Map<number, DeletionRequest>()
  return {
    onRequest({ number, event }) {
      const partition = partitionOf(cluster, event.partition as string)
      partition.doubtfulGaps ??= []
      requests.set(number, { partition, offset: event.offset })
    },
    onResponse(line, [asked]) {
      const request = requests.get(asked)
      const outcome = classifyWrite(line)
      if (outcome === "not written") requests.delete(asked)
      else if (outcome === "written" && request) request.done = { line: line.number, sent: request.partition.sent }
    },
    end() {
      const byPartition = Map.groupBy(requests, ([, { partition }]) => partition)
      for (const [partition, own] of byPartition) partition.recordDeletions = accumulate(cluster, partition, own)
      const isEndless = ([, { offset, done }]: readonly [number, DeletionRequest]): boolean =>
        offset === undefined && done === undefined
      cluster.notes.count("endlessDeletions", [...byPartition.values()].filter((own) => own.some(isEndless)).length)
      for (const partition of cluster.partitions.values()) settleGaps(cluster, partition)
    },
  }
}

function accumulate(
  { settings }: KafkaCheckerState,
  partition: PartitionHistory,
  requests: readonly (readonly [number, DeletionRequest])[],
): readonly RecordDeletion[] {
  const endBefore = newEndBefore(partition)
  // In such a log, each offset belongs to a record that the history shows.
  const isCounted =
    !(settings.gaps || settings.compaction || settings.otherProducers || settings.retries) &&
    partition.batches.every(({ transaction }) => transaction === undefined)
  let all: RecordDeletion = { askedAt: 0, doneAt: 0, below: 0, isExact: true }
  return requests.map(([askedAt, { offset, done }]) => {
    const doneAt = done?.line ?? unbounded
    const end = Math.max(done?.sent ?? partition.sent, endBefore(doneAt))
    // Kafka refuses an offset beyond the high watermark. A server that reports success can have deleted only what it had.
    const below = isCounted && offset !== undefined && offset > end ? (done === undefined ? 0 : end) : (offset ?? end)
    all = {
      askedAt,
      doneAt: Math.max(all.doneAt, doneAt),
      below: Math.max(all.below, below),
      isExact: all.isExact && offset !== undefined,
    }
    return all
  })
}

/**
 * The offset after the last record that was sent before a line. Markers and other producers take offsets too, so that
 * can be above the number of records sent.
 */
function newEndBefore({ log }: PartitionHistory): (line: number) => number {
  const sent = [...log.entries.values()]
    .map(({ offset, batch, by }) => ({ line: batch?.sentAt ?? by[0], end: offset + 1 }))
    .sort((a, b) => a.line - b.line)
  for (const [index, one] of sent.entries()) one.end = Math.max(one.end, sent[index - 1]?.end ?? 0)
  return (line) => sent[findFirstIndex(sent, (one) => one.line >= line) - 1]?.end ?? 0
}

/** Makes the first skip that no deletion explains the partition's evidence of a gap. */
function settleGaps({ settings }: KafkaCheckerState, partition: PartitionHistory): void {
  // A deletion up to the high watermark also takes records that the history does not show.
  const hasUnknownRecords = settings.otherProducers || settings.retries
  const isExplained = (skip: SkippedRange): boolean =>
    skip.to <= deletedInSkip(partition, skip) ||
    (hasUnknownRecords && mayCrossDeletion(skip) && deletionsBefore(partition, endOf(skip.read.by))?.isExact === false)
  partition.gap ??= partition.doubtfulGaps?.find(({ skip }) => !isExplained(skip))?.gap
}

/** What all deletions that were requested before a line amount to. Undefined if there are none. */
export const deletionsBefore = ({ recordDeletions }: PartitionHistory, line: number): RecordDeletion | undefined =>
  recordDeletions[findFirstIndex(recordDeletions, ({ askedAt }) => askedAt >= line) - 1]

/** The offset below which records may have been deleted when an operation ended, or else when the history ended. */
export const deletedBelow = (partition: PartitionHistory, by?: OperationLines): number =>
  deletionsBefore(partition, by === undefined ? unbounded : endOf(by))?.below ?? 0

/** A deletion removes only the start of a log, so it leaves no gap within one fetch response. A poll can join several. */
export const mayCrossDeletion = ({ position, read }: SkippedRange): boolean => position !== undefined || read.isPoll

/** The offset below which a deletion explains a skip. */
export const deletedInSkip = (partition: PartitionHistory, skip: SkippedRange): number =>
  mayCrossDeletion(skip) ? deletedBelow(partition, skip.read.by) : 0

/** Whether the last final read got no records. A deletion can cause that, so the earlier ones do not show how far it went. */
export const hasFailedFinalRead = ({ finalAskedAt, log }: PartitionHistory): boolean =>
  finalAskedAt !== undefined && log.finals.every(({ by }) => by[0] < finalAskedAt)
