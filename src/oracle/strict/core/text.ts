import { type Exchange, type Expectation, fieldsOf } from "./exchange.ts"
import { type Fields, Matcher } from "./pattern.ts"

/** A server can send any amount of text. */
const longest = 300

/** "highWatermark" as "high watermark". */
const words = (field: string): string => field.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)

function valueText(value: unknown): string {
  if (value instanceof Matcher) return value.says
  if (Array.isArray(value)) return `[${value.slice(0, longest).map(valueText).join(", ")}]`
  if (typeof value === "object" && value !== null) return `{${fieldsText(value as Fields)}}`
  return value === "" ? '""' : String(value)
}

function fieldsText(fields: Fields): string {
  return Object.entries(fields)
    .map(([field, value]) => (field === "error" ? valueText(value) : `${words(field)} ${valueText(value)}`))
    .join(", ")
}

/** Text of a server on one short line, without characters that a terminal would obey. */
export function printable(text: string): string {
  const cut = text.length > longest ? `${text.slice(0, longest)}…` : text
  return cut.replaceAll(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`)
}

/** The fields of a response that an expectation is about. Without one, those of the first expectation. */
export function answerText({ expect }: Exchange, answer: Fields, about: Expectation | undefined = expect[0]): string {
  let shown: readonly string[] = []
  if (answer.error !== undefined) shown = ["error"]
  else if (about !== undefined) shown = fieldsOf(about)
  const given = shown.filter((field) => answer[field] !== undefined)
  return printable(fieldsText(Object.fromEntries(given.map((field) => [field, answer[field]])))) || "ok"
}

export function allowedText([, ...allowed]: Expectation): string {
  return printable([...new Set(allowed.map((pattern) => fieldsText(pattern) || "ok"))].join(" or "))
}
