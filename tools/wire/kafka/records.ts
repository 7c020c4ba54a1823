/**
 * Reads and writes the record batches that Produce and Fetch carry as bytes, and turns them into the records that an
 * application would get. A batch's `magic` is its format: 0 and 1 are the old message sets, and 2 is the record batch.
 */
import { ByteReader } from "../bytes.ts"
import { DecodeBudget, DecodeError, decodePart } from "../decode-error.ts"
import { isData, newBatch, type ProducerSequence, type WireBatch } from "./records/batch.ts"
import { readMessageSet, writeMessageSet } from "./records/message-set.ts"
import { readRecordBatch, writeRecordBatch } from "./records/record-batch.ts"

export type { ProducerSequence }

/** The newest format that a version of a request can carry. */
export function magicOf(api: "Produce" | "Fetch", version: number): WireBatch["magic"] {
  if (version < 2) return 0
  return version < (api === "Produce" ? 3 : 4) ? 1 : 2
}

export function writeBatches(batches: readonly WireBatch[]): Buffer {
  return Buffer.concat(batches.map((batch) => (batch.magic === 2 ? writeRecordBatch(batch) : writeMessageSet(batch))))
}

const megabytesMax = 64

/** The offset and the length before each batch. */
const frameBytes = 12

/** The batches in a request, a response or a log file. The last one may be cut off, and is then left out. Throws only `DecodeError`. */
export function readBatches(bytes: Buffer | null): readonly WireBatch[] {
  const batches: WireBatch[] = []
  const from = new ByteReader(bytes ?? Buffer.alloc(0))
  const budget = new DecodeBudget(megabytesMax)
  while (from.left >= frameBytes) {
    const offset = from.number("int64")
    const length = from.number("int32")
    if (length > from.left) break
    batches.push(decodePart(`the batch at offset ${offset}`, () => readBatch(offset, from.bytes(length), budget)))
  }
  return batches
}

/** The magic is the fifth byte in each format. */
function readBatch(offset: number, entry: Buffer, budget: DecodeBudget): WireBatch {
  // The batch's own object counts against the budget, beside its records.
  budget.takeEntries(2)
  const magic = new ByteReader(entry).bytes(5).readInt8(4)
  if (magic < 0 || magic > 2) throw new DecodeError(`no format has the magic ${magic}`)
  return magic === 2 ? readRecordBatch(offset, entry, budget) : readMessageSet(offset, entry, budget)
}

/**
 * The batches that an application gets. A broker sends aborted records to `read_committed` too, with a list of where their
 * transactions begin. The client drops them up to the next abort marker of their producer, as Java's consumer does.
 */
export function withoutAborted(
  batches: readonly WireBatch[],
  aborted: readonly { readonly producerId: bigint; readonly firstOffset: number }[],
): readonly WireBatch[] {
  // The earliest transaction comes last, so that `pop` takes it once a batch has reached its first offset.
  const waiting = aborted.toSorted((a, b) => b.firstOffset - a.firstOffset)
  const aborting = new Set<bigint | undefined>()
  return batches.filter(({ producer, lastOffset, kind }) => {
    while (Number(waiting.at(-1)?.firstOffset) <= lastOffset) aborting.add(waiting.pop()?.producerId)
    if (kind === "abort") aborting.delete(producer.id)
    return kind === "plain" || (kind === "transactional" && !aborting.has(producer.id))
  })
}

/** One batch of records that have only a value, and the current time. */
export function writeBatch(values: readonly string[], producer?: ProducerSequence, isTransactional = false): Buffer {
  const records = values.map((value) => ({ value, timestamp: Date.now() }))
  return writeBatches([
    newBatch(records, { ...(producer && { producer }), kind: isTransactional ? "transactional" : "plain" }),
  ])
}

/** A record as it appears in a recorded history. */
export type RecordTuple = readonly [offset: number, value: string, epoch: number]

export function recordsOf(batches: readonly WireBatch[]): readonly RecordTuple[] {
  return batches
    .filter(isData)
    .flatMap(({ records, leaderEpoch }) =>
      records.map(({ offset, value }) => [offset, `${value ?? ""}`, leaderEpoch] as const),
    )
}

export const readRecords = (bytes: Buffer | null): readonly RecordTuple[] => recordsOf(readBatches(bytes))
