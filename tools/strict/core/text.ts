// Prints a response, and the responses that were allowed instead, for the report of `quorate test`.

import { fieldsOf, type RuleExpectation, type StrictExchange } from "./exchange.ts"
import { type ExchangeFields, FieldMatcher } from "./pattern.ts"

/** A server can send any amount of text. */
const longest = 300

/** "highWatermark" as "high watermark". */
const words = (field: string): string => field.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)

function formatValue(value: unknown): string {
  if (value instanceof FieldMatcher) return value.says
  if (Array.isArray(value)) return `[${value.slice(0, longest).map(formatValue).join(", ")}]`
  if (typeof value === "object" && value !== null) return `{${formatFields(value as ExchangeFields)}}`
  return value === "" ? '""' : String(value)
}

function formatFields(fields: ExchangeFields): string {
  return Object.entries(fields)
    .map(([field, value]) => (field === "error" ? formatValue(value) : `${words(field)} ${formatValue(value)}`))
    .join(", ")
}

/** Text of a server on one short line, without characters that a terminal would obey. */
export function printable(text: string): string {
  const cut = text.length > longest ? `${text.slice(0, longest)}…` : text
  return cut.replaceAll(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`)
}

/** The fields of a response that an expectation is about. Without one, those of the first expectation. */
export function formatResponse(
  { expect }: StrictExchange,
  response: ExchangeFields,
  about: RuleExpectation | undefined = expect[0],
): string {
  let shown: readonly string[] = []
  if (response.error !== undefined) shown = ["error"]
  else if (about !== undefined) shown = fieldsOf(about)
  const given = shown.filter((field) => response[field] !== undefined)
  return printable(formatFields(Object.fromEntries(given.map((field) => [field, response[field]])))) || "ok"
}

export function formatAllowed([, ...allowed]: RuleExpectation): string {
  return printable([...new Set(allowed.map((pattern) => formatFields(pattern) || "ok"))].join(" or "))
}
