/**
 * The record format with magic 2. A batch has one header, with the producer and a CRC-32C, followed by its records,
 * which may be compressed. Each record stores its offset and timestamp as differences from those in the header.
 */
import { ByteReader, ByteWriter, readAll } from "../../bytes.ts"
import { type DecodeBudget, decodePart } from "../../decode-error.ts"
import type { WireBatch, WireRecord } from "./batch.ts"
import { compress, decompress } from "./compression.ts"
import { crc32c } from "./crc32c.ts"
import { attributesOf, bytesOrNull, frameEntry, readChecksummed, timestampTypeIn } from "./frame.ts"

/** Bits in the attributes of a batch. */
const transactional = 16
const control = 32
const hasHorizon = 64
const kindBits = { plain: 0, transactional, commit: transactional | control, abort: transactional | control, control }

/** The key of a marker has a version and a type, of two bytes each. */
const markerTypes = ["abort", "commit"] as const

function keyOf({ kind }: WireBatch, { key }: WireRecord): Buffer | null {
  return kind === "abort" || kind === "commit" ? Buffer.of(0, 0, 0, markerTypes.indexOf(kind)) : key
}

export function kindOf(attributes: number, key: Buffer | null | undefined): WireBatch["kind"] {
  if ((attributes & control) === 0) return attributes & transactional ? "transactional" : "plain"
  return (key && key.length >= 4 && markerTypes[key.readInt16BE(2)]) || "control"
}

function writeBytes(to: ByteWriter, bytes: Buffer | null): void {
  to.zigzag(bytes?.length ?? -1)
  if (bytes !== null) to.bytes(bytes)
}

function writeRecords(batch: WireBatch, firstTimestamp: number): Buffer {
  const all = new ByteWriter()
  for (const record of batch.records) {
    const to = new ByteWriter()
      .number("int8", 0) // attributes
      .zigzag(record.timestamp - firstTimestamp)
      .zigzag(record.offset - batch.firstOffset)
    writeBytes(to, keyOf(batch, record))
    writeBytes(to, record.value)
    to.zigzag(record.headers.length)
    for (const [key, value] of record.headers) {
      writeBytes(to, Buffer.from(key))
      writeBytes(to, value)
    }
    writeBytes(all, to.done())
  }
  return all.done()
}

/** Writes a batch with magic 2. */
export function writeRecordBatch(batch: WireBatch): Buffer {
  // A batch with a delete horizon stores it in place of the first timestamp (KIP-534).
  const firstTimestamp = batch.deleteHorizon ?? batch.records[0]?.timestamp ?? -1
  const body = new ByteWriter()
    .number("int16", attributesOf(batch) | kindBits[batch.kind] | (batch.deleteHorizon === undefined ? 0 : hasHorizon))
    .number("int32", batch.lastOffset - batch.firstOffset)
    .number("int64", firstTimestamp)
    .number("int64", batch.maxTimestamp)
    .bigint(batch.producer.id)
    .number("int16", batch.producer.epoch)
    .number("int32", batch.producer.sequence)
    .number("int32", batch.records.length)
    .bytes(compress(batch.compression, writeRecords(batch, firstTimestamp)))
    .done()
  const head = new ByteWriter().number("int32", batch.leaderEpoch).number("int8", 2).number("uint32", crc32c(body))
  return frameEntry(batch.firstOffset, head.bytes(body).done())
}

function readRecord(
  from: ByteReader,
  first: Pick<WireRecord, "offset" | "timestamp">,
  budget: DecodeBudget,
): WireRecord {
  const readBytes = (): Buffer | null => bytesOrNull(from, from.zigzag())
  const readHeader = () => [from.bytes(from.zigzag()).toString("utf8"), readBytes()] as const
  from.number("int8") // attributes
  return {
    timestamp: first.timestamp + from.zigzag(),
    offset: first.offset + from.zigzag(),
    key: decodePart("key", readBytes),
    value: decodePart("value", readBytes),
    headers: decodePart("headers", () => budget.list(from.zigzag(), readHeader)),
  }
}

/** Reads the bytes that follow the offset and the length of a batch with magic 2. */
export function readRecordBatch(firstOffset: number, entry: Buffer, budget: DecodeBudget): WireBatch {
  const head = new ByteReader(entry)
  const leaderEpoch = head.number("int32")
  head.number("int8") // magic
  const from = new ByteReader(readChecksummed(head, crc32c))
  const attributes = from.number("int16")
  const lastOffset = firstOffset + from.number("int32")
  const first = { offset: firstOffset, timestamp: from.number("int64") }
  const maxTimestamp = from.number("int64")
  const producer = { id: from.bigint(), epoch: from.number("int16"), sequence: from.number("int32") }
  const count = from.number("int32")
  const { compression, bytes } = decompress(attributes, from.bytes(from.left), budget)
  const readOne = (all: ByteReader): WireRecord => all.part(all.zigzag(), (one) => readRecord(one, first, budget))
  const records = decodePart("records", () => readAll(bytes, (all) => budget.list(count, () => readOne(all))))
  const timestampType = timestampTypeIn(attributes)
  return {
    magic: 2,
    firstOffset,
    lastOffset,
    leaderEpoch,
    compression,
    timestampType,
    maxTimestamp,
    ...((attributes & hasHorizon) !== 0 && { deleteHorizon: first.timestamp }),
    producer,
    kind: kindOf(attributes, records[0]?.key),
    records: timestampType === "append" ? records.map((record) => ({ ...record, timestamp: maxTimestamp })) : records,
  }
}
