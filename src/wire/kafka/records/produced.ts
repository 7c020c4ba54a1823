import { ByteReader } from "../../bytes.ts"
import { Garbled, Room } from "../../garbled.ts"
import type { Batch } from "./batch.ts"
import { decompress } from "./compression.ts"
import { crc32c } from "./crc32c.ts"
import { appendTime, timestampTypeIn } from "./frame.ts"
import { kindOf } from "./record-batch.ts"

/** Where the fields of a batch with magic 2 begin. */
const at = {
  length: 8,
  leaderEpoch: 12,
  magic: 16,
  crc: 17,
  attributes: 21,
  maxTimestamp: 35,
  producerId: 43,
  records: 61,
}

export { at as batchLayout }

const unpackedMegabytesMax = 64

/** What a broker learns from a producer's batch. */
export interface Produced extends Pick<Batch, "kind" | "producer" | "compression" | "maxTimestamp"> {
  readonly count: number
  /** Of the records that have a time. */
  readonly minTimestamp: number
  readonly lacksKey: boolean
}

/** Checks the one batch of a request and each of its records, without copying them (UnifiedLog.analyzeAndValidateRecords, LogValidator). */
export function inspectBatch(bytes: Buffer): Produced | "CORRUPT_MESSAGE" | "INVALID_RECORD" {
  const isOneBatch = bytes.length >= at.records && bytes.readInt32BE(at.length) === bytes.length - at.leaderEpoch
  if (!isOneBatch || bytes[at.magic] !== 2) return "INVALID_RECORD"
  const body = bytes.subarray(at.attributes)
  if (crc32c(body) !== bytes.readUInt32BE(at.crc)) return "CORRUPT_MESSAGE"
  try {
    return inspectBody(new ByteReader(body))
  } catch (error) {
    if (error instanceof Garbled) return "INVALID_RECORD"
    throw error
  }
}

function inspectBody(head: ByteReader): Produced | "INVALID_RECORD" {
  const [attributes, lastDelta, firstTimestamp] = [head.number("int16"), head.number("int32"), head.number("int64")]
  head.skip(8) // the largest time, which a broker finds itself
  const producer = { id: head.bigint(), epoch: head.number("int16"), sequence: head.number("int32") }
  const [count, kind] = [head.number("int32"), kindOf(attributes, null)]
  const isNumbered = producer.id < 0 ? kind === "plain" : producer.sequence >= 0
  if (count < 1 || count !== lastDelta + 1 || kind === "control" || !isNumbered) return "INVALID_RECORD"
  const { compression, bytes } = decompress(attributes, head.bytes(head.left), new Room(unpackedMegabytesMax))
  const from = new ByteReader(bytes)
  let [minTimestamp, maxTimestamp, lacksKey] = [Number.POSITIVE_INFINITY, -1, false]
  for (let index = 0; index < count; index += 1) {
    const end = from.zigzag() + from.skip(1)
    const timestamp = firstTimestamp + from.zigzag()
    if (from.zigzag() !== index) return "INVALID_RECORD"
    if (timestamp !== -1) minTimestamp = Math.min(minTimestamp, timestamp)
    maxTimestamp = Math.max(maxTimestamp, timestamp)
    if (skipsNull(from)) lacksKey = true
    skipsNull(from) // the value
    for (let headers = from.zigzag(); headers !== 0; headers -= 1) {
      from.skip(from.zigzag())
      skipsNull(from)
    }
    if (from.position !== end) return "INVALID_RECORD"
  }
  return from.left > 0 ? "INVALID_RECORD" : { kind, producer, compression, count, minTimestamp, maxTimestamp, lacksKey }
}

/** Skips a key or a value, and returns whether it is null. */
function skipsNull(from: ByteReader): boolean {
  const length = from.zigzag()
  if (length !== -1) from.skip(length)
  return length === -1
}

/** A copy of a batch with the time that the broker gives it. */
export function withTime(bytes: Buffer, maxTimestamp: number, type: Batch["timestampType"]): Buffer {
  const copy = Buffer.from(bytes)
  const attributes = bytes.readInt16BE(at.attributes)
  const time = BigInt.asIntN(64, BigInt(maxTimestamp))
  if (timestampTypeIn(attributes) === type && bytes.readBigInt64BE(at.maxTimestamp) === time) return copy
  copy.writeInt16BE(type === "append" ? attributes | appendTime : attributes & ~appendTime, at.attributes)
  copy.writeBigInt64BE(time, at.maxTimestamp)
  copy.writeUInt32BE(crc32c(copy.subarray(at.attributes)), at.crc)
  return copy
}

/** Writes the place in a log into a batch. The checksum does not cover it. */
export function placeBatch(bytes: Buffer, offset: number, leaderEpoch: number): Buffer {
  bytes.writeUIntBE(offset, bytes.writeUInt16BE(0), 6)
  bytes.writeInt32BE(leaderEpoch, at.leaderEpoch)
  return bytes
}
