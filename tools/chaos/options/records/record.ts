import { isUtf8 } from "node:buffer"
import { formatSuggestion } from "../../../../src/support/nearest.ts"
import { truncateLine } from "../../../../src/support/text.ts"
import type { InputRecord } from "../types.ts"
import { splitItems, splitMembers, unquote } from "./json-text.ts"

/* Parses one JSON entry of `--records` into a key, a value and headers. */

/** The most input records that a check takes. */
export const recordsMax = 10_000

export type RecordData = string | Uint8Array | null
type Fields = ReadonlyMap<string, string>

/** Where a record's JSON comes from. */
export interface RecordSource {
  /** The key of a record that has only a value. */
  readonly defaultKey: string
  /** With `latin1`, each character stands for one byte. */
  readonly encoding: "utf8" | "latin1"
  note(message: string): void
  refuse(message: string): never
}

const ownFields = ["key", "value", "headers", "keyBase64", "valueBase64", "headersBase64", "topic", "id"]
/** What dump tools say about a record's place in its old cluster. */
const dumpFields = ["partition", "offset", "tstype", "ts", "timestamp", "broker"]
const base64 = /^[\w+/-]*={0,2}$/

/** Reads valid JSON as a record: one with `key` and `value`, a line of `kcat -J`, or else just a value. */
export function parseRecord(json: string, source: RecordSource): InputRecord<RecordData> {
  const fields = new Map(json.trimStart().startsWith("{") ? splitMembers(json.trim()) : [])
  const has = (...names: string[]): boolean => names.every((name) => fields.has(name))
  if (has("key", "payload", "offset")) return buildRecord(fromKcat(fields, source), source)
  if (has("key", "value") || [...fields.keys()].some((name) => /^(key|value).?b(ase)?64$/i.test(name)))
    return buildRecord(fields, source)
  if (has("key") || has("value")) source.note("an object without both key and value is sent whole, as the value")
  return { key: source.defaultKey, value: parseData(json, source) }
}

function fromKcat(fields: Fields, { note, refuse }: RecordSource): Fields {
  if (fields.has("key_error") || fields.has("payload_error"))
    refuse("kcat could not decode this record. Dump the topic without -s")
  const kept = [...fields].filter(([name]) => !name.endsWith("_schema_id"))
  if (kept.length < fields.size) note("decoded Avro is sent as JSON. For the original bytes, run kcat without -s")
  if (kept.some(([, json]) => json.includes("\ufffd")))
    note("a tool such as jq may have replaced bytes with U+FFFD. For binary records, use kcat's output unchanged")
  return new Map(kept.map(([name, json]) => [name === "payload" ? "value" : name, json]))
}

function buildRecord(fields: Fields, source: RecordSource): InputRecord<RecordData> {
  const { note, refuse } = source
  const timeField = ["timestamp", "ts"].find((name) => /^\d{1,15}$/.test(fields.get(name) ?? ""))
  const unused = [...fields.keys()].filter((name) => !ownFields.includes(name) && name !== timeField)
  const unknown = unused.find((name) => !dumpFields.includes(name))
  if (unknown !== undefined)
    refuse(`expected a known key, found ${truncateLine(unknown, 60)}${formatSuggestion(unknown, ownFields)}`)
  if (unused.length > 0) note(`not used: ${unused.join(", ")}`)
  if (!fields.has("value") && !fields.has("valueBase64")) refuse("expected value or valueBase64")
  function data(name: string): RecordData {
    const text = fields.get(name)
    const encoded = fields.get(`${name}Base64`)
    if (text && encoded) refuse(`expected ${name} or ${name}Base64, found both`)
    if (encoded) return parseBase64(encoded, source)
    return text ? parseData(text, source) : source.defaultKey
  }
  function word(name: string): Readonly<Record<string, string>> {
    const json = fields.get(name) ?? "null"
    if (/^(""|[[{])/.test(json)) refuse(`${name}: expected text that is not empty, found ${truncateLine(json, 60)}`)
    return json === "null" ? {} : { [name]: unquote(json) }
  }
  const pairs = Object.entries({ headers: parseData, headersBase64: parseBase64 }).flatMap(([field, read]) =>
    parseHeaders(fields.get(field) ?? "null", source).map(
      ([name, json]) => [Buffer.from(name, source.encoding).toString(), read(json, source)] as const,
    ),
  )
  const headers = Object.fromEntries(pairs)
  if (Object.keys(headers).length < pairs.length) note("a repeated header is sent once, with its last value")
  return {
    key: data("key"),
    value: data("value"),
    ...word("id"),
    ...word("topic"),
    ...(timeField && { timestamp: Number(fields.get(timeField)) }),
    ...(pairs.length > 0 && { headers }),
  }
}

/** Takes `{"a":"1"}` and `[{"key":"a","value":"1"}]`, and kcat's `["a","1"]` and `{"a":["1"]}`. */
function parseHeaders(json: string, { refuse }: RecordSource): readonly (readonly [name: string, json: string])[] {
  const wrong = (): never =>
    refuse(`headers: expected names and values such as {"a":"1"}, found ${truncateLine(json, 60)}`)
  if (json === "null") return []
  if (json.startsWith("{"))
    return splitMembers(json).flatMap(([name, value]) =>
      (value.startsWith("[") ? splitItems(value) : [value]).map((one) => [name, one] as const),
    )
  const items = json.startsWith("[") ? splitItems(json) : wrong()
  // In kcat's flat list, names and values alternate, and each item is a string or `null`.
  if (items.length % 2 === 0 && items.every((item) => /^["n]/.test(item))) return splitMembers(json)
  return items.map((item) => {
    const { key = wrong(), value = wrong() } = Object.fromEntries(splitMembers(item))
    return [unquote(key), value]
  })
}

function parseData(json: string, { encoding }: RecordSource): RecordData {
  if (json === "null") return null
  const bytes = Buffer.from(unquote(json), encoding)
  return isUtf8(bytes) ? bytes.toString() : bytes
}

function parseBase64(json: string, { refuse }: RecordSource): RecordData {
  if (json === "null") return null
  const text = unquote(json).replaceAll("\n", "")
  // No base64 text ends with a group of one character, because that holds less than a byte.
  return base64.test(text) && text.length % 4 !== 1
    ? Buffer.from(text, "base64")
    : refuse(`expected base64, found ${truncateLine(json, 60)}`)
}
