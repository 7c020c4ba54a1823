// The view of a partition's log that the rules share, with its records sorted by offset, and binary searches over them.

import { isCommitted, type ObservedLog, type ObservedRecord, type RecordedIsolation } from "../facts.ts"
import type { PartitionHistory } from "../partition.ts"
import type { KafkaViolations } from "../violations.ts"

/** A log, once all lines are read and each record has its batch. */
export interface SortedLog extends ObservedLog {
  readonly partition: PartitionHistory
  readonly violations: KafkaViolations
  /** By offset: all entries, and those that read_committed must show. */
  readonly all: readonly ObservedRecord[]
  readonly visible: readonly ObservedRecord[]
}

/**
 * `mayBeAborted` says that a record whose batch is unknown may belong to an aborted transaction. Such a record counts
 * as visible only if a read_committed read has shown it.
 */
export function sortLog(partition: PartitionHistory, violations: KafkaViolations, mayBeAborted: boolean): SortedLog {
  const { log } = partition
  const all = [...log.entries.values()].sort((a, b) => a.offset - b.offset)
  const isVisible = ({ batch, committedRead }: ObservedRecord): boolean =>
    batch === undefined ? !mayBeAborted || committedRead !== undefined : isCommitted(batch.transaction)
  return { ...log, partition, violations, all, visible: all.filter(isVisible) }
}

/** The entries that a reader must not leave out. */
export const requiredFor = ({ all, visible }: SortedLog, isolation: RecordedIsolation): readonly ObservedRecord[] =>
  isolation === "read_uncommitted" ? all : visible

/** The index of the first item that fits, or the length. All items after it must fit too. */
export function findFirstIndex<T>(items: readonly T[], fits: (item: T) => boolean): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (fits(items[middle] as T)) high = middle
    else low = middle + 1
  }
  return low
}

/** The first of these entries that lies from one offset up to before another. */
export function findFirstInRange(
  entries: readonly ObservedRecord[],
  from: number,
  to = Number.POSITIVE_INFINITY,
): ObservedRecord | undefined {
  const entry = entries[findFirstIndex(entries, ({ offset }) => offset >= from)]
  return entry !== undefined && entry.offset < to ? entry : undefined
}
