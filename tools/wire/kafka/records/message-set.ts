/**
 * The record formats with magic 0 and 1. Each record is a message with its own offset and CRC. A compressed batch is
 * one outer message whose value contains the others.
 */
import { crc32 } from "node:zlib"
import { ByteReader, ByteWriter, readAll } from "../../bytes.ts"
import { type DecodeBudget, DecodeError, decodePart } from "../../decode-error.ts"
import { newBatch, type WireBatch, type WireRecord } from "./batch.ts"
import { compress, decompress } from "./compression.ts"
import { attributesOf, bytesOrNull, frameEntry, readChecksummed, timestampTypeIn } from "./frame.ts"

interface Message {
  readonly magic: 0 | 1
  readonly attributes: number
  readonly record: WireRecord
}

function writeMessage(batch: WireBatch, { offset, timestamp, key, value }: Omit<WireRecord, "headers">): Buffer {
  const to = new ByteWriter().number("int8", batch.magic).number("int8", attributesOf(batch))
  if (batch.magic === 1) to.number("int64", timestamp)
  for (const bytes of [key, value]) to.number("int32", bytes?.length ?? -1).bytes(bytes ?? Buffer.alloc(0))
  const body = to.done()
  return frameEntry(offset, new ByteWriter().number("uint32", crc32(body)).bytes(body).done())
}

/** Writes a batch with magic 0 or 1. With compression, its messages are the value of one outer message. */
export function writeMessageSet(batch: WireBatch): Buffer {
  const { magic, compression, records } = batch
  if (compression === "none") return Buffer.concat(records.map((record) => writeMessage(batch, record)))
  const base = magic === 1 ? batch.firstOffset : 0
  const inner = records.map((record) => ({ ...record, offset: record.offset - base }))
  const value = compress(compression, writeMessageSet({ ...batch, compression: "none", records: inner }))
  return writeMessage(batch, { offset: batch.lastOffset, timestamp: batch.maxTimestamp, key: null, value })
}

function readMessage(offset: number, entry: Buffer, budget: DecodeBudget): Message {
  budget.takeEntries(1)
  return readAll(readChecksummed(new ByteReader(entry), crc32), (from) => {
    const magic = from.number("int8")
    if (magic !== 0 && magic !== 1) throw new DecodeError(`a message has the magic ${magic}`)
    const attributes = from.number("int8")
    const timestamp = magic === 1 ? from.number("int64") : -1
    const readBytes = (): Buffer | null => bytesOrNull(from, from.number("int32"))
    const record = {
      offset,
      timestamp,
      key: decodePart("key", readBytes),
      value: decodePart("value", readBytes),
      headers: [],
    }
    return { magic, attributes, record }
  })
}

/** With magic 1, inner messages count their offsets from 0, and the outer one has the last real offset. */
function readInner(
  { magic, attributes, record: outer }: Message,
  bytes: Buffer,
  budget: DecodeBudget,
): readonly WireRecord[] {
  const records: WireRecord[] = []
  for (const from = new ByteReader(bytes); from.left > 0;)
    records.push(readMessage(from.number("int64"), from.bytes(from.number("int32")), budget).record)
  const base = magic === 1 ? outer.offset - (records.at(-1)?.offset ?? 0) : 0
  const time = timestampTypeIn(attributes) === "append" && { timestamp: outer.timestamp }
  return records.map((record) => ({ ...record, ...time, offset: base + record.offset }))
}

/** Reads the bytes that follow the offset and the length of a message with magic 0 or 1. */
export function readMessageSet(lastOffset: number, entry: Buffer, budget: DecodeBudget): WireBatch {
  const message = readMessage(lastOffset, entry, budget)
  const { magic, attributes, record } = message
  const { compression, bytes } = decompress(attributes, record.value ?? Buffer.alloc(0), budget)
  const records =
    compression === "none" ? [record] : decodePart("inner messages", () => readInner(message, bytes, budget))
  return newBatch([], {
    magic,
    firstOffset: records[0]?.offset ?? lastOffset,
    lastOffset,
    compression,
    timestampType: timestampTypeIn(attributes),
    maxTimestamp: record.timestamp,
    records,
  })
}
