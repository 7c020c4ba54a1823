// Parses the JSON of one event. `JSON.parse` does the work, and this file adds three things: it finds where a value
// ends in a longer text, it enforces the size limits first, and it keeps 64-bit numbers such as zxids exact by quoting
// them.

import { checkSize, HistorySyntaxError, limits } from "./limits.ts"
import type { HistorySyntax } from "./syntax.ts"

const blanks = /\s*/y

export const json: HistorySyntax = {
  event: "JSON object",
  separator: ",",
  skip(text, at) {
    blanks.lastIndex = at
    blanks.test(text)
    return blanks.lastIndex
  },
  read(text, at) {
    const end = findEnd(text, at)
    return end === undefined ? undefined : { data: parseJson(text.slice(at, end)), end }
  },
}

/** The data in a line of JSON. Throws `HistorySyntaxError` where it is wrong. */
export function parseLine(line: string): unknown {
  // `findEnd` is called only to check the limits, which a shorter line of valid JSON cannot exceed.
  if (line.length > 2 * limits.depth) findEnd(line, json.skip(line, 0))
  return parseJson(line)
}

/** Whether a line ends inside a text, an object or a list. */
export const isUnclosed = (line: string): boolean =>
  /^\s*[{["]/.test(line) && findEnd(line, json.skip(line, 0)) === undefined

/**
 * A whole number that JavaScript may round. The field `time` is exempt, because no check uses it, and times in
 * nanoseconds are all this long.
 */
const longNumber = /(?<!"time")[:,[]\s*-?\d{16}/
const textOrLongNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+-])-?[1-9]\d{15,}(?![\d.eE])/g

const quoteIfUnsafe = (word: string): string =>
  word.startsWith('"') || Number.isSafeInteger(Number(word)) ? word : `"${word}"`

/** Whole numbers beyond 2^53 become text. */
function parseJson(text: string): unknown {
  try {
    const isExact = !/\d{16}/.test(text) || !longNumber.test(text)
    return JSON.parse(isExact ? text : text.replace(textOrLongNumber, quoteIfUnsafe))
  } catch (error) {
    throw new HistorySyntaxError((error as Error).message, { cause: error })
  }
}

const quote = 0x22
const backslash = 0x5c
const comma = 0x2c
const colon = 0x3a
const openList = 0x5b
const closeList = 0x5d
const openObject = 0x7b
const closeObject = 0x7d

/** Where the value that begins at a place ends, going by its brackets. It must keep the limits. */
function findEnd(text: string, from: number): number | undefined {
  const size = { items: 0, names: 0 }
  let depth = 0
  for (let at = from; at < text.length; at += 1) {
    const code = text.charCodeAt(at)
    if (code === quote) at = findStringEnd(text, at)
    else if (code === closeList || code === closeObject) {
      if (depth <= 1) return at + depth
      depth -= 1
    } else if (code === comma && depth === 0) return at
    else if (code === openList || code === openObject || code === comma || code === colon) {
      if (code === openList || code === openObject) depth += 1
      if (code === openObject || code === colon) size.names += 1
      else size.items += 1
      checkSize(size, depth)
    }
  }
  return undefined
}

/** The place of the closing quote. */
function findStringEnd(text: string, from: number): number {
  let at = from + 1
  while (at < text.length && text.charCodeAt(at) !== quote) at += text.charCodeAt(at) === backslash ? 2 : 1
  return at
}
