import { cached } from "../../../src/support/collections.ts"
import { parseJson } from "../core/parse-json.ts"
import { type IdCandidate, type RecordContent, sinks } from "./events.ts"

/*
 * Splits a record, row or log line into named fields without knowing its schema. Matching and the baseline work on
 * these fields.
 */

/**
 * The parts of a record by name, such as `key`, `order.id`, `column 2` or `word 3`. A field in an array has several
 * values.
 */
export type RecordFields = ReadonlyMap<string, readonly string[]>

const depthMax = 20
const partsMax = 200
/** How many characters of a value are searched for an id without a boundary. */
export const searchedMax = 1000
const known = new WeakMap<RecordContent, RecordFields>()

export const isNumeric = (text: string): boolean => /^-?\d+(\.\d+)?$/.test(text)
/** Such a number can equal an id by chance. */
export const isSmallNumber = (text: string): boolean => text.length <= 5 && isNumeric(text)
export const isIdField = (field: string): boolean => /(^|[\W_])(uu)?id$|I[dD]$|^key$/.test(field)
/** Whether a text has a control character other than a tab or a line break. */
export const isBinary = (text: string): boolean => /[^\P{Cc}\t\r\n]/u.test(text)

function flattenJson(data: unknown, path: string, depth: number): readonly IdCandidate[] {
  if (typeof data !== "object" || data === null) return [[path || "value", `${data}`]]
  if (depth > depthMax) return []
  return Object.entries(data).flatMap(([name, part]) =>
    flattenJson(part, Array.isArray(data) ? path : path ? `${path}.${name}` : name, depth + 1),
  )
}

function splitValue(value: string, isRow: boolean): readonly IdCandidate[] {
  const json = parseJson(value)
  // A JSON field named `key` is renamed, because `key` stands for the record's own key.
  if (json) return flattenJson(json, "", 0).map(([field, text]) => [field === "key" ? "value.key" : field, text])
  // Kafka's IntegerSerializer and LongSerializer write these.
  if ((value.length === 4 || value.length === 8) && value.startsWith("\0\0"))
    return [["value", `${[...value].reduce((sum, byte) => 256 * sum + byte.charCodeAt(0), 0)}`]]
  const separator = (isRow ? ["\t", "|", ","] : ["\t", "|"]).find((one) => value.includes(one))
  const parts = separator ? value.split(separator) : value.trim().split(/[\s,;]+/)
  if (isBinary(value) || parts.length === 1 || parts.length > partsMax) return [["value", isRow ? value.trim() : value]]
  return parts.map((text, index) => [`${separator ? "column" : "word"} ${index + 1}`, text.trim()])
}

export const parseFields = (content: RecordContent & { readonly sink?: string }): RecordFields =>
  cached(known, content, () => {
    const { key, value, headers = [], sink } = content
    const fields = new Map<string, string[]>(key === null ? [] : [["key", [key]]])
    const parts = value === null ? [] : splitValue(value, sink === sinks.results)
    for (const [field, text] of [...parts, ...headers.map(([name, data]) => [`header ${name}`, data ?? ""] as const)])
      cached(fields, field, () => []).push(text)
    return fields
  })

/**
 * Finds the strings in binary data by their length prefix, which Protobuf writes as it is and Avro doubles. Searching
 * for printable text would not do, because the byte after a string may be printable too.
 */
export const findBinaryStrings = (field: string, data: string): readonly IdCandidate[] =>
  [1, 2].flatMap((unit) => {
    const found: IdCandidate[] = []
    for (let at = 0; at < Math.min(data.length, searchedMax); at += 1) {
      const length = data.charCodeAt(at) / unit
      const text = data.slice(at + 1, at + 1 + length)
      if (text.length !== length || !/^[\w-]{4,}$/.test(text)) continue
      // The suffix numbers the strings: odd for Protobuf's unit of 1, and even for Avro's of 2, so that no names clash.
      found.push([`${field}#${2 * found.length + unit}`, text])
      at += length
    }
    return found
  })

function findIdsInField(field: string, text: string): readonly IdCandidate[] {
  if (!isBinary(text)) return isIdField(field) || !isSmallNumber(text) ? [[field, text]] : []
  const words = (text.match(/[\w-]{4,}/g) ?? []).slice(0, partsMax)
  return [
    ...findBinaryStrings(field, text),
    ...words.map((word, index): IdCandidate => [`${field} ${index + 1}`, word]),
  ]
}

/** What could identify an input. A small number does so only in a field that is named like an id. */
export function findIdCandidates(content: RecordContent): readonly IdCandidate[] {
  const own = [...parseFields(content)].flatMap(([field, [text = ""]]) => findIdsInField(field, text))
  const whole = (["key", "value"] as const).map((field): IdCandidate => [field, content[field] ?? ""])
  return [...new Map([...own, ...whole])].filter(([, text]) => text !== "")
}
