// The rule about idempotent producers: in the log, the sequence numbers of a producer are consecutive. The history may
// not show every record, so a jump from 3 to 5 passes if number 4 can be at an offset in between that nobody has read.

import { isIdempotent, isRefused, type ObservedBatch } from "../facts.ts"
import { deletedBelow } from "../record-deletions.ts"
import { type AttributedRecord, isAttributed } from "./order.ts"
import type { SortedLog } from "./sorted.ts"

/** Sequence numbers begin again at 0 after the largest 32-bit number. */
const sequences = 2 ** 31

interface Numbers {
  readonly id: string
  readonly epoch: number
  readonly sequence: number
}

const numbersOf = ({ request: { producer, sequence } }: ObservedBatch, index: number): Numbers | undefined =>
  producer === undefined || sequence === undefined || !isIdempotent({ producer, sequence })
    ? undefined
    : { id: producer.id, epoch: producer.epoch, sequence: (sequence + index) % sequences }

const keyOf = ({ id, epoch, sequence }: Numbers): string => `${id} ${epoch} ${sequence}`

/**
 * A broker takes only the next sequence number of a producer, and 0 with a new epoch (`ProducerAppendInfo.checkSequence`). Of a
 * producer that it does not know, it takes any. `isComplete` says that the history shows all records.
 */
export function checkSequences(log: SortedLog, isComplete: boolean): void {
  const { all, violations, partition } = log
  if (!partition.batches.some(({ request }) => isIdempotent(request))) return
  const lastOf = new Map<
    string,
    { readonly entry: AttributedRecord; readonly numbers: Numbers; readonly free: number }
  >()
  /** The numbers of the records that may have been written, and have no entry in the log. */
  const unplaced = new Set<string>()
  for (const batch of partition.batches)
    for (const [index, entry] of batch.entries.entries()) {
      const isPlaced = entry?.batch === batch && log.entries.get(entry.offset) === entry
      const numbers = isPlaced || isRefused(batch) ? undefined : numbersOf(batch, index)
      if (numbers !== undefined) unplaced.add(keyOf(numbers))
    }

  /** Whether so many records before this one were sent, and may lie unseen in the log. */
  function mayPrecede(numbers: Numbers, missing: number): boolean {
    for (let back = 1; back <= missing; back += 1)
      if (!unplaced.has(keyOf({ ...numbers, sequence: (numbers.sequence - back + sequences) % sequences })))
        return false
    return true
  }

  let owned = 0
  for (const entry of all) {
    if (!isAttributed(entry)) continue
    /** How many offsets before this one may have a record that nobody knows to be there. */
    const free = entry.offset - owned
    owned += 1
    const numbers = numbersOf(entry.batch, entry.index)
    if (numbers === undefined) continue
    const last = lastOf.get(numbers.id)
    lastOf.set(numbers.id, { entry, numbers, free })
    if (last === undefined || last.entry.offset < deletedBelow(partition, entry.by)) continue
    const missing = countMissing(last.numbers, numbers)
    if (missing >= 0 && missing <= free - last.free && (!isComplete || mayPrecede(numbers, missing))) continue
    const matters = [last.entry.batch.place, entry.batch.place, last.entry.by, entry.by]
    violations.add({ property: "sequences-are-in-order", part: partition.name, offset: entry.offset, matters })
  }
}

/** How many records must lie between two of one producer. Negative where the second cannot follow the first. */
function countMissing(first: Numbers, second: Numbers): number {
  if (first.epoch !== second.epoch) return second.epoch > first.epoch ? second.sequence : -1
  const ahead = (second.sequence - first.sequence + sequences) % sequences
  return ahead > sequences / 2 ? -1 : ahead - 1
}
