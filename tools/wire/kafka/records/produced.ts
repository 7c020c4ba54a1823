/**
 * What a broker does with the bytes of a produced batch. `readSingleBatch` checks the framing and reads the producer,
 * `inspectBatch` validates the checksum and each record, and `withTime` and `placeBatch` write the broker's timestamp,
 * offset and leader epoch into it. The checks read the bytes in place, and return the error that Kafka would return.
 */
import { ByteReader } from "../../bytes.ts"
import { DecodeBudget, DecodeError } from "../../decode-error.ts"
import type { WireBatch } from "./batch.ts"
import { codeOf, decompress } from "./compression.ts"
import { crc32c } from "./crc32c.ts"
import { appendTime, timestampTypeIn } from "./frame.ts"
import { kindOf, readRecordBatch, writeRecordBatch } from "./record-batch.ts"

/** Where the fields of a batch with magic 2 begin. */
const at = {
  length: 8,
  leaderEpoch: 12,
  magic: 16,
  crc: 17,
  attributes: 21,
  lastDelta: 23,
  firstTimestamp: 27,
  maxTimestamp: 35,
  producerId: 43,
  records: 61,
}

export { at as batchLayout }

const unpackedMegabytesMax = 64

/** A small compressed batch can have millions of records. */
const recordErrorsMax = 100_000

/** A producer's batch, with what a broker reads before it looks at the records. */
export interface ProducedBatch extends Pick<WireBatch, "kind" | "producer"> {
  readonly bytes: Buffer
  readonly count: number
}

/** No format has a shorter entry (LegacyRecord.RECORD_OVERHEAD_V0). */
const lengthMin = 14

/** The size of the batch that begins at a position, or 0 if it is cut off (ByteBufferLogInputStream.nextBatchSize). */
function sizeAt(bytes: Buffer, start: number): number | "CORRUPT_MESSAGE" {
  // The length of a batch counts the bytes from its leader epoch on, so `at.leaderEpoch` is the size of what comes before.
  if (bytes.length < start + at.leaderEpoch) return 0
  const length = bytes.readInt32BE(start + at.length)
  if (length < lengthMin || (bytes[start + at.magic] ?? 0) > 2) return "CORRUPT_MESSAGE"
  return start + at.leaderEpoch + length > bytes.length ? 0 : at.leaderEpoch + length
}

/** A request has exactly one whole batch for a partition. Bytes after it are dropped (ProduceRequest.validateRecords). */
export function readSingleBatch(
  bytes: Buffer,
  takesZstd: boolean,
): ProducedBatch | "CORRUPT_MESSAGE" | "INVALID_RECORD" | "UNSUPPORTED_COMPRESSION_TYPE" {
  const size = sizeAt(bytes, 0)
  if (typeof size === "string") return size
  if (size < at.records || bytes[at.magic] !== 2) return "INVALID_RECORD"
  const attributes = bytes.readInt16BE(at.attributes)
  // The lowest three bits of the attributes are the code of the compression.
  if (!takesZstd && (attributes & 7) === codeOf("zstd")) return "UNSUPPORTED_COMPRESSION_TYPE"
  const next = sizeAt(bytes, size)
  if (next !== 0) return typeof next === "string" ? next : "INVALID_RECORD"
  const head = new ByteReader(bytes)
  head.skip(at.producerId)
  const producer = { id: head.bigint(), epoch: head.number("int16"), sequence: head.number("int32") }
  return {
    bytes: size === bytes.length ? bytes : bytes.subarray(0, size),
    kind: kindOf(attributes, null),
    producer,
    count: head.number("int32"),
  }
}

/** The kind of the first batch, which a broker needs to authorize a request (RequestUtils.hasTransactionalRecords). */
export function firstKind(bytes: Buffer): WireBatch["kind"] | "CORRUPT_MESSAGE" {
  const size = sizeAt(bytes, 0)
  if (typeof size === "string") return size
  return size > 0 && bytes[at.magic] === 2 ? kindOf(bytes.readInt16BE(at.attributes), null) : "plain"
}

/** What the settings of a topic ask of a batch. */
export interface BatchConstraints {
  readonly bytesMax: number
  readonly needsKeys: boolean
  /** Null if the broker sets the times. */
  readonly times: readonly [earliest: number, latest: number] | null
}

export interface AcceptedBatch {
  readonly bytes: Buffer
  readonly maxTimestamp: number
}

export interface BatchRejection {
  readonly error: "MESSAGE_TOO_LARGE" | "CORRUPT_MESSAGE" | "INVALID_RECORD" | "INVALID_TIMESTAMP"
  /** The records at fault (KIP-467). */
  readonly recordErrors?: readonly RecordError[]
}

interface RecordError {
  readonly batchIndex: number
  readonly batchIndexErrorMessage: string
}

const invalid: BatchRejection = { error: "INVALID_RECORD" }
const lacksKey = "A record needs a key, because the topic is compacted"
const hasWrongTime = "The timestamp does not fit the topic's message.timestamp settings"

/** Checks a batch and each of its records without copying them (UnifiedLog.analyzeAndValidateRecords, LogValidator). */
export function inspectBatch(batch: ProducedBatch, constraints: BatchConstraints): AcceptedBatch | BatchRejection {
  const { bytes, count, kind, producer } = batch
  // The first eight bytes are the batch's offset, which a producer must leave at 0.
  if (bytes.readInt32BE(0) !== 0 || bytes.readInt32BE(4) !== 0) return invalid
  if (bytes.length > constraints.bytesMax) return { error: "MESSAGE_TOO_LARGE" }
  if (crc32c(bytes.subarray(at.attributes)) !== bytes.readUInt32BE(at.crc)) return { error: "CORRUPT_MESSAGE" }
  const isNumbered = producer.id < 0 ? kind === "plain" : producer.sequence >= 0
  if (count < 1 || count !== bytes.readInt32BE(at.lastDelta) + 1 || kind === "control" || !isNumbered) return invalid
  try {
    return inspectRecords(batch, constraints)
  } catch (error) {
    if (error instanceof DecodeError) return invalid
    throw error
  }
}

function inspectRecords(
  { bytes, count }: ProducedBatch,
  { needsKeys, times }: BatchConstraints,
): AcceptedBatch | BatchRejection {
  const attributes = bytes.readInt16BE(at.attributes)
  const claimsAppendTime = timestampTypeIn(attributes) === "append"
  const baseTime = Number(bytes.readBigInt64BE(claimsAppendTime ? at.maxTimestamp : at.firstTimestamp))
  // A timestamp must lie within the topic's limits. Where no limit applies, it is wrong only if the producer claims
  // LogAppendTime.
  const isWrong = (time: number): boolean =>
    times && time !== -1 ? time < times[0] || time > times[1] : claimsAppendTime
  const from = new ByteReader(
    decompress(attributes, bytes.subarray(at.records), new DecodeBudget(unpackedMegabytesMax)).bytes,
  )
  const recordErrors: RecordError[] = []
  let maxTimestamp = -1
  let isInOrder = true
  for (let batchIndex = 0; batchIndex < count; batchIndex += 1) {
    const length = from.zigzag()
    const end = from.position + length
    from.skip(1) // attributes
    const delta = from.zigzag()
    const time = claimsAppendTime ? baseTime : baseTime + delta
    if (from.zigzag() !== batchIndex) isInOrder = false
    const hasNullKey = skipNullable(from)
    const fault = hasNullKey && needsKeys ? lacksKey : isWrong(time) && hasWrongTime
    if (fault && recordErrors.length < recordErrorsMax) recordErrors.push({ batchIndex, batchIndexErrorMessage: fault })
    maxTimestamp = Math.max(maxTimestamp, time)
    skipValueAndHeaders(from)
    if (from.position !== end) return invalid
  }
  if (from.left > 0) return invalid
  return recordErrors.length > 0
    ? rejectionFor(recordErrors)
    : { maxTimestamp, bytes: isInOrder ? bytes : renumber(bytes) }
}

function rejectionFor(recordErrors: readonly RecordError[]): BatchRejection {
  const isAboutTime = recordErrors.some((one) => one.batchIndexErrorMessage === hasWrongTime)
  return { error: isAboutTime ? "INVALID_TIMESTAMP" : "INVALID_RECORD", recordErrors }
}

/** Some old clients give all records the same offset. Kafka repairs that only in a compressed batch. */
function renumber(bytes: Buffer): Buffer {
  const batch = readRecordBatch(0, bytes.subarray(at.leaderEpoch), new DecodeBudget(unpackedMegabytesMax))
  const records = batch.records.map((record, offset) => ({ ...record, offset }))
  return batch.compression === "none" ? bytes : writeRecordBatch({ ...batch, records })
}

function skipValueAndHeaders(from: ByteReader): void {
  skipNullable(from)
  for (let headers = from.zigzag(); headers !== 0; headers -= 1) {
    from.skip(from.zigzag())
    skipNullable(from)
  }
}

/** Skips a key or a value, and returns whether it is null. */
function skipNullable(from: ByteReader): boolean {
  const length = from.zigzag()
  if (length !== -1) from.skip(length)
  return length === -1
}

/** A copy of a batch with the time that the broker gives it. */
export function withTime(bytes: Buffer, maxTimestamp: number, type: WireBatch["timestampType"]): Buffer {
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
  // The offset has 8 bytes, and Node writes at most 6 from a number.
  bytes.writeUInt16BE(0)
  bytes.writeUIntBE(offset, 2, 6)
  bytes.writeInt32BE(leaderEpoch, at.leaderEpoch)
  return bytes
}
