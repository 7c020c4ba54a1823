// A recursive-descent parser for EDN, the data notation of Clojure in which Jepsen saves its histories: `{:type :ok, :f
// :read, :value 3}` becomes `{ type: "ok", f: "read", value: 3 }`. The file is read in pieces, so a text that ends
// inside a form is no error: the parser returns nothing, and the caller tries again with more text.

import { checkSize, type EventSize, HistorySyntaxError } from "../read/limits.ts"
import type { HistorySyntax } from "../read/syntax.ts"

/** Whether a text is EDN and not JSON: its first word is a keyword, a comment or a tag. */
export const isEdn = (start: string): boolean => /[:;#]/.test(/[^[({\s]/.exec(start)?.[0] ?? "")

/**
 * What Clojure prints, as in Jepsen's `history.edn`. Keywords, symbols, characters and regular expressions become texts, and
 * sets become lists. A tag is dropped, so a record is a map.
 */
export const edn: HistorySyntax = {
  event: "operation in EDN",
  separator: "",
  skip(text, from) {
    const at = skip(text, from)
    return at < text.length && text[at] === "#" ? (attempt(text, at, skipDiscarded)?.end ?? at) : at
  },
  read: (text, at) => attempt(text, at, readForm),
}

interface Cursor extends EventSize {
  readonly text: string
  at: number
}

/** Thrown where the text ends within a form. */
const unfinished = new Error("the text ends here")

function attempt(
  text: string,
  at: number,
  read: (cursor: Cursor, depth: number) => unknown,
): ReturnType<HistorySyntax["read"]> {
  const cursor: Cursor = { text, at, items: 0, names: 0 }
  try {
    return { data: read(cursor, 0), end: cursor.at }
  } catch (error) {
    if (error === unfinished) return undefined
    throw error
  }
}

/** Moves past blanks, comments and the forms that `#_` discards. */
function skipDiscarded(cursor: Cursor, depth: number): void {
  const { text } = cursor
  cursor.at = skip(text, cursor.at)
  while (text.startsWith("#_", cursor.at)) {
    cursor.at += 2
    readForm(cursor, depth + 1)
    cursor.at = skip(text, cursor.at)
  }
}

/** The first character of the next form, or a closing bracket. */
function peek(cursor: Cursor, depth: number): string {
  const { text } = cursor
  for (let { at } = cursor; at < text.length; at += 1) {
    const kind = kinds[text.charCodeAt(at)]
    if (kind === blank) continue
    cursor.at = at
    if (kind === comment || text[at] === "#") skipDiscarded(cursor, depth)
    if (cursor.at < text.length) return text[cursor.at] as string
    break
  }
  throw unfinished
}

function readForm(cursor: Cursor, depth: number): unknown {
  cursor.items += 1
  checkSize(cursor, depth)
  switch (peek(cursor, depth)) {
    case ":":
      cursor.at += 1
      return readCommonWord(cursor).text
    case "[":
      return readList(cursor, "]", depth + 1)
    case "(":
      return readList(cursor, ")", depth + 1)
    case "{":
      return readMap(cursor, depth + 1)
    case '"':
      return unescapeText(readQuoted(cursor))
    // A character, such as `\a` or `\newline`. The one after the backslash may be a delimiter.
    case "\\":
      return parseCharacter(readWord(cursor, 1, 2))
    case "#":
      return readDispatch(cursor, depth + 1)
    // Metadata, which is read and dropped.
    case "^":
      cursor.at += 1
      readForm(cursor, depth + 1)
      return readForm(cursor, depth + 1)
    case "]":
    case ")":
    case "}":
      throw new HistorySyntaxError(`a bracket ${cursor.text[cursor.at]} appears where a value is expected`)
    default:
      return readSmallNumber(cursor) ?? readCommonWord(cursor).value
  }
}

/**
 * Reads the word at the cursor, and returns it without its first `prefix` characters. Its first `least` characters may
 * be of any kind, even delimiters.
 */
function readWord(cursor: Cursor, prefix: number, least = 1): string {
  const { text, at } = cursor
  cursor.at = endOfWord(text, at + least)
  if (cursor.at >= text.length) throw unfinished
  return text.slice(at + prefix, cursor.at)
}

/**
 * Reads a whole number of up to 15 digits without making a string, because most words are such numbers. Undefined for
 * any other word.
 */
function readSmallNumber(cursor: Cursor): number | undefined {
  const { text, at: from } = cursor
  let number = 0
  for (let at = from; at < text.length && at - from <= 15; at += 1) {
    const code = text.charCodeAt(at)
    if (code >= 0x30 && code <= 0x39) number = number * 10 + (code - 0x30)
    else if (kinds[code] === inWord) break
    else {
      cursor.at = at
      return number
    }
  }
  return undefined
}

/** A word, and the number, constant or symbol that it stands for. */
interface Word {
  readonly text: string
  readonly value: unknown
}

/** The last word with each hash. A history repeats a few keywords, and each new copy would be hashed and compared again. */
const recentWords: Word[] = Array(1024).fill({ text: "", value: "" })

function readCommonWord(cursor: Cursor): Word {
  const { text, at: from } = cursor
  let at = from
  let hash = 0
  for (; at < text.length; at += 1) {
    const code = text.charCodeAt(at)
    if (kinds[code] !== inWord) break
    hash = (hash * 31 + code) & 1023
  }
  if (at >= text.length) throw unfinished
  cursor.at = at
  const recent = recentWords[hash] as Word
  if (isAt(text, from, at, recent.text)) return recent
  const word = text.slice(from, at)
  recentWords[hash] = { text: word, value: parseWord(word) }
  return recentWords[hash] as Word
}

function isAt(text: string, from: number, end: number, word: string): boolean {
  if (word.length !== end - from) return false
  for (let at = from; at < end; at += 1) if (text.charCodeAt(at) !== word.charCodeAt(at - from)) return false
  return true
}

/** What stands between quotes. */
function readQuoted(cursor: Cursor): string {
  const { text, at: from } = cursor
  let at = from + 1
  while (at < text.length && text[at] !== '"') at += text[at] === "\\" ? 2 : 1
  if (at >= text.length) throw unfinished
  cursor.at = at + 1
  return text.slice(from + 1, at)
}

function readList(cursor: Cursor, end: string, depth: number): unknown[] {
  const items: unknown[] = []
  cursor.items += 1
  cursor.at += 1
  while (peek(cursor, depth) !== end) items.push(readForm(cursor, depth))
  cursor.at += 1
  // An array that has grown by `push` has spare capacity. The copy has none, and so takes less memory.
  return items.slice()
}

function readMap(cursor: Cursor, depth: number, namespace?: string): Record<string, unknown> {
  const entries: Record<string, unknown> = {}
  cursor.names += 1
  cursor.at += 1
  while (peek(cursor, depth) !== "}") {
    cursor.names += 1
    const key = nameOf(readForm(cursor, depth), namespace)
    const value = readForm(cursor, depth)
    if (key === "__proto__") Object.defineProperty(entries, key, { value, enumerable: true, configurable: true })
    else entries[key] = value
  }
  cursor.at += 1
  return entries
}

function nameOf(key: unknown, namespace: string | undefined): string | number {
  if (typeof key === "number") return key
  if (typeof key !== "string") return JSON.stringify(key)
  if (namespace === undefined) return key
  return key.includes("/") ? key.replace(/^_\//, "") : `${namespace}/${key}`
}

/**
 * A form that begins with `#`: a symbolic value such as `##Inf`, a var (`#'`), a set, a regular expression, a map with a
 * namespace (`#:`), or a tagged form.
 */
function readDispatch(cursor: Cursor, depth: number): unknown {
  const kind = cursor.text[cursor.at + 1]
  if (kind === "#" || kind === "'") return readWord(cursor, 0)
  if (kind === "{" || kind === '"') cursor.at += 1
  if (kind === "{") return readList(cursor, "}", depth)
  if (kind === '"') return readQuoted(cursor)
  const tag = readWord(cursor, 1)
  return kind === ":" && peek(cursor, depth) === "{" ? readMap(cursor, depth, tag.slice(1)) : readForm(cursor, depth)
}

/** What each character is in EDN. */
const kinds = new Uint8Array(2 ** 16)
const inWord = 0
const blank = 1
const delimiter = 2
const comment = 3
for (const character of " \t\n\r\f,") kinds[character.charCodeAt(0)] = blank
for (const character of '()[]{}"') kinds[character.charCodeAt(0)] = delimiter
kinds[";".charCodeAt(0)] = comment

/** The first place from `from` on that is no blank and no comment. */
function skip(text: string, from: number): number {
  let at = from
  while (at < text.length) {
    const kind = kinds[text.charCodeAt(at)]
    if (kind === blank) at += 1
    else if (kind === comment) at = text.indexOf("\n", at) + 1 || text.length
    else break
  }
  return at
}

function endOfWord(text: string, from: number): number {
  let at = from
  while (at < text.length && kinds[text.charCodeAt(at)] === inWord) at += 1
  return at
}

/** A number, a constant or a symbol. Ratios, and whole numbers beyond 2^53, stay text. */
function parseWord(word: string): unknown {
  if (word === "nil") return null
  if (word === "true" || word === "false") return word === "true"
  if (/^[+-]?\d+N?$/.test(word)) {
    const digits = word.endsWith("N") ? word.slice(0, -1) : word
    const number = Number(digits)
    return Number.isSafeInteger(number) ? number : digits
  }
  return /^[+-]?\d+(\.\d*)?(e[+-]?\d+)?M?$/i.test(word) ? Number.parseFloat(word) : word
}

const escapes = new Map(Object.entries({ n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" }))
const names = new Map(
  Object.entries({ newline: "\n", tab: "\t", return: "\r", backspace: "\b", formfeed: "\f", space: " " }),
)

/** The character that a backslash and this name stand for. */
const parseCharacter = (name: string): string =>
  names.get(name) ?? (/^u[\da-f]{4}$/i.test(name) ? String.fromCharCode(Number.parseInt(name.slice(1), 16)) : name)

const unescapeText = (text: string): string =>
  text.replaceAll(/\\(u[\da-fA-F]{4}|.)/gs, (_, name: string) => escapes.get(name) ?? parseCharacter(name))
