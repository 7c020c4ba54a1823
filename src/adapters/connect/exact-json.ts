// Reads and writes the lines of the operation `steps`, so that a message returns to its program character by character.
//
// `JSON.parse` would round 64-bit integers, turn 1.0 into 1, sort numeric keys and drop duplicate ones. So a message stays text, unless
// it is a small whole number, which is the usual case and survives anyway.

import { inspect } from "node:util"
import { isRecord } from "../../support/collections.ts"
import { formatNumber, truncateLine } from "../../support/text.ts"
import { ProtocolError } from "../protocol/connection.ts"
import type { NodeStep } from "../protocol/steps.ts"

/** A message as its program has written it. */
export class MessageText {
  text: string

  constructor(text: string) {
    this.text = text
  }

  [inspect.custom](): string {
    return truncateLine(this.text, 60)
  }
}

/** Makes the message that stands for a text. It may throw, to refuse it. */
export type KeepMessage = (text: string, label: unknown) => MessageText

/**
 * A line that matches none of these patterns can be used as `JSON.parse` has read it. In order, they find a message that
 * is no small whole number, an escaped letter that may hide the key "message", and a number that may be rounded because
 * of its length or its exponent. One pattern for all is slower.
 */
const needsCare = [/"message"\s*:(?!\s*(?:0|[1-9]\d{0,14})\s*[,}])/, /\\u00[67]/, /[\d.]{16}/, /\d[eE]/]

/**
 * How many brackets enclose a message: those of the response, its result, a step's output, the list `sent`, and an entry
 * of that list.
 */
const messageDepth = 5

const number = /-?\d[\d.eE+-]*/y
const colon = /\s*:\s*/y

function matchAt(pattern: RegExp, line: string, at: number): string | undefined {
  pattern.lastIndex = at
  return pattern.exec(line)?.[0]
}

/** The position after the string that begins at `start`. A regular expression would overflow the stack on a long one. */
function skipString(line: string, start: number): number {
  for (let end = line.indexOf('"', start + 1); ; end = line.indexOf('"', end + 1)) {
    let backslashes = 0
    while (line[end - backslashes - 1] === "\\") backslashes += 1
    if (backslashes % 2 === 0) return end + 1
  }
}

/** The position of the comma or bracket after the value that begins at `start`. */
function skipValue(line: string, start: number): number {
  let depth = 0
  let at = start
  while (at < line.length) {
    const character = line[at]
    if (depth === 0 && (character === "," || character === "}")) break
    if (character === "{" || character === "[") depth += 1
    if (character === "}" || character === "]") depth -= 1
    at = character === '"' ? skipString(line, at) : at + 1
  }
  return at
}

/** Throws if the number of the field `key` would be rounded. A double keeps any number of up to 15 significant digits. */
function checkNumber(text: string, key: string): void {
  const value = Number(text)
  const digits = text.replace(/e.*|\D/gi, "").replace(/^0+|0+$/g, "")
  if (Math.abs(value) <= Number.MAX_SAFE_INTEGER && (digits.length <= 15 || String(value) === text)) return
  throw new ProtocolError(
    `${key} has the number ${truncateLine(text, 40)}, which would be rounded. Outside a message, use whole numbers up to ${formatNumber(Number.MAX_SAFE_INTEGER)}`,
  )
}

/** Takes a line of valid JSON, and replaces each of its messages with a position in `texts`. */
function cutMessages(line: string): { readonly rest: string; readonly texts: readonly string[] } {
  const texts: string[] = []
  let rest = ""
  let copiedUntil = 0
  let depth = 0
  let key = ""
  let at = 0
  while (at < line.length) {
    const character = line[at] as string
    if (character === '"') {
      const end = skipString(line, at)
      const separator = matchAt(colon, line, end) ?? ""
      if (separator !== "") key = JSON.parse(line.slice(at, end))
      at = end + separator.length
      if (separator === "" || key !== "message" || depth !== messageDepth) continue
      rest += `${line.slice(copiedUntil, at)}${texts.length}`
      copiedUntil = skipValue(line, at)
      texts.push(line.slice(at, copiedUntil).trimEnd())
      at = copiedUntil
    } else {
      if (character === "{" || character === "[") depth += 1
      if (character === "}" || character === "]") depth -= 1
      const found = matchAt(number, line, at)
      if (found !== undefined) checkNumber(found, key)
      at += found?.length ?? 1
    }
  }
  return { rest: rest + line.slice(copiedUntil), texts }
}

const listMaps = (value: unknown): Record<string, unknown>[] => (Array.isArray(value) ? value.filter(isRecord) : [])

/** `parsed` is the result as `JSON.parse` has read it from the line. Throws if a number outside the messages was rounded. */
export function readExactOutputs(line: string, parsed: unknown, keep: KeepMessage): unknown {
  if (!needsCare.some((pattern) => pattern.test(line))) return parsed
  const { rest, texts } = cutMessages(line)
  const { result } = JSON.parse(rest)
  for (const output of listMaps(result))
    for (const sent of listMaps(output.sent)) {
      const text = texts[sent.message as number]
      if (text !== undefined) sent.message = /^\d{1,15}$/.test(text) ? Number(text) : keep(text, sent.label)
    }
  return result
}

const hasText = ({ message }: NodeStep): boolean => message instanceof MessageText

function formatStep(step: NodeStep): string {
  const { message, ...others } = step
  if (!(message instanceof MessageText)) return JSON.stringify(step)
  return `${JSON.stringify(others).slice(0, -1)},"message":${message.text}}`
}

export function formatRequest(request: Readonly<Record<string, unknown>>): string {
  const { steps } = request
  if (!Array.isArray(steps) || !steps.some(hasText)) return JSON.stringify(request)
  return `${JSON.stringify({ ...request, steps: undefined }).slice(0, -1)},"steps":[${steps.map(formatStep).join(",")}]}`
}
