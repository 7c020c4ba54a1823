import { ByteReader, ByteWriter } from "../bytes.ts"

/** The CRC-32C of some bytes. Node's zlib has only the other CRC-32. */
function checksum(bytes: Buffer): number {
  let sum = 0xffffffff
  for (const byte of bytes) {
    sum ^= byte
    for (let bit = 0; bit < 8; bit += 1) sum = sum & 1 ? (sum >>> 1) ^ 0x82f63b78 : sum >>> 1
  }
  return ~sum >>> 0
}

/** Who an idempotent producer is, and the number of the first record of a batch. */
export interface Sequence {
  readonly id: bigint
  readonly epoch: number
  readonly sequence: number
}

/** Bits in the attributes of a batch. */
const transactional = 16
const control = 32

function writeRecord(to: ByteWriter, value: string, index: number): void {
  const text = Buffer.from(value)
  const record = new ByteWriter()
    .number("int8", 0) // attributes
    .zigzag(0) // time
    .zigzag(index)
    .zigzag(-1) // key
    .zigzag(text.length)
    .bytes(text)
    .zigzag(0) // headers
    .done()
  to.zigzag(record.length).bytes(record)
}

export function writeBatch(
  values: readonly string[],
  { id, epoch, sequence }: Sequence = { id: -1n, epoch: -1, sequence: -1 },
  isTransactional = false,
): Buffer {
  const now = Date.now()
  const to = new ByteWriter()
    .number("int16", isTransactional ? transactional : 0)
    .number("int32", values.length - 1) // last offset in the batch
    .number("int64", now)
    .number("int64", now)
    .bigint(id)
    .number("int16", epoch)
    .number("int32", sequence)
    .number("int32", values.length)
  for (const [index, value] of values.entries()) writeRecord(to, value, index)
  const body = to.done()
  return new ByteWriter()
    .number("int64", 0) // first offset
    .number("int32", body.length + 9)
    .number("int32", -1) // leader epoch
    .number("int8", 2) // format
    .number("uint32", checksum(body))
    .bytes(body)
    .done()
}

export type KafkaRecord = readonly [offset: number, value: string, epoch: number]

export interface Batch {
  readonly lastOffset: number
  readonly producerId: bigint
  /** A marker ends a transaction. Applications never see it, so it has no `records`. */
  readonly kind: "plain" | "transactional" | "marker"
  readonly records: readonly KafkaRecord[]
}

function readBatch(batch: ByteReader, firstOffset: number): Batch {
  const epoch = batch.number("int32")
  batch.bytes(1 + 4) // format, checksum
  const attributes = batch.number("int16")
  const lastOffset = firstOffset + batch.number("int32")
  batch.bytes(8 + 8) // times
  const producerId = batch.bigint()
  batch.bytes(2 + 4) // producer epoch, sequence
  if (attributes & control) return { lastOffset, producerId, kind: "marker", records: [] }
  const records = Array.from({ length: batch.number("int32") }, (): KafkaRecord => {
    const record = new ByteReader(batch.bytes(batch.zigzag()))
    record.bytes(1) // attributes
    record.zigzag() // time
    const offset = firstOffset + record.zigzag()
    record.bytes(Math.max(0, record.zigzag())) // key
    return [offset, record.bytes(Math.max(0, record.zigzag())).toString("utf8"), epoch]
  })
  return { lastOffset, producerId, kind: attributes & transactional ? "transactional" : "plain", records }
}

/** The uncompressed batches in the answer to a fetch, or in a log file. The last one may be cut off, and is then left out. */
export function readBatches(bytes: Buffer | null): readonly Batch[] {
  const batches: Batch[] = []
  const from = new ByteReader(bytes ?? Buffer.alloc(0))
  while (from.left > 12) {
    const firstOffset = from.number("int64")
    const length = from.number("int32")
    if (length === 0 || length > from.left) break
    batches.push(readBatch(new ByteReader(from.bytes(length)), firstOffset))
  }
  return batches
}

export function readRecords(bytes: Buffer | null): readonly KafkaRecord[] {
  return readBatches(bytes).flatMap(({ records }) => records)
}

/** A broker sends aborted records to `read_committed` too, with a list of where their transactions begin. The client drops them. */
export function withoutAborted(
  batches: readonly Batch[],
  aborted: readonly { readonly producerId: bigint; readonly firstOffset: number }[],
): readonly Batch[] {
  const lastMarkers = new Map<bigint, number>()
  return batches.filter(({ producerId, lastOffset, kind }) => {
    if (kind === "marker") lastMarkers.set(producerId, lastOffset)
    if (kind !== "transactional") return true
    const lastMarker = lastMarkers.get(producerId) ?? -1
    return !aborted.some(
      (one) => one.producerId === producerId && lastMarker < one.firstOffset && one.firstOffset <= lastOffset,
    )
  })
}
