// Converts between the records of the model, which are short texts with relative times, and records on the wire.

import type { StrictFetchRequest, StrictFetchResponse, StrictRecord } from "../../../strict/kafka/operations/logs.ts"
import { isData, type NewWireRecord, type WireBatch } from "../../../wire/kafka/records/batch.ts"
import { readBatches, withoutAborted } from "../../../wire/kafka/records.ts"
import type { KafkaRunLink } from "../link.ts"

/** A value of more bytes stands in the model as "r1 (70000 bytes)". */
const longestText = 1000

const allBytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))

function encode(text: string): Buffer {
  const [, name, size] = /^(r\d+) \((\d+) bytes\)$/.exec(text) ?? []
  return name === undefined
    ? Buffer.from(text)
    : Buffer.concat([Buffer.from(name), Buffer.alloc(Number(size), allBytes)], Number(size))
}

function decode(bytes: Buffer | null): string | null {
  if (bytes === null || bytes.length <= longestText) return bytes?.toString() ?? null
  const [name = "r0"] = /^r\d+/.exec(bytes.toString("latin1", 0, 10)) ?? []
  const text = `${name} (${bytes.length} bytes)`
  return encode(text).equals(bytes) ? text : `${bytes.length} bytes that were not written`
}

export const isLarge = ({ value }: StrictRecord): boolean => value?.endsWith(" bytes)") === true

export const timestampOf = ({ began }: KafkaRunLink, time: number | null): number => (time === null ? -1 : began + time)

export const timeOf = ({ began }: KafkaRunLink, timestamp: number): number | null =>
  timestamp < 0 ? null : timestamp - began

export const toWireRecord = (link: KafkaRunLink, { key, value, headers, time }: StrictRecord): NewWireRecord => ({
  key,
  value: value === null ? null : encode(value),
  headers,
  timestamp: timestampOf(link, time),
})

interface Sent {
  readonly records: Buffer | null
  readonly abortedTransactions: Parameters<typeof withoutAborted>[1] | null
}

/**
 * What Kafka's consumer makes of the batches of one partition. `magic` is the newest format of the request's version.
 */
export function consume(
  link: KafkaRunLink,
  sent: Sent,
  { offset: from, isolation }: Pick<StrictFetchRequest, "offset" | "isolation">,
  magic: WireBatch["magic"],
): Pick<StrictFetchResponse, "records" | "next" | "keys" | "headers" | "times"> {
  const all = readBatches(sent.records)
  const batches =
    isolation === "read_committed" ? withoutAborted(all, sent.abortedTransactions ?? []) : all.filter(isData)
  // A broker sends the whole batch in which the offset lies.
  const records = batches.flatMap((batch) => batch.records).filter(({ offset }) => offset >= from)
  const hasTimes = magic > 0 && batches.every(({ timestampType }) => timestampType === "create")
  return {
    records: records.map(({ offset, value }) => [offset, decode(value)]),
    next: Math.max(from, (all.at(-1)?.lastOffset ?? -1) + 1),
    keys: records.map(({ key }) => decode(key)),
    ...(magic > 1 && {
      headers: records.map(({ headers }) => headers.map(([name, value]) => [name, decode(value)] as const)),
    }),
    ...(hasTimes && { times: records.map(({ timestamp }) => timeOf(link, timestamp)) }),
  }
}
