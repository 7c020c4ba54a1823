import { loadYaml } from "./library.ts"

/** What the guard found, and how far into the text. */
export interface YamlRejection {
  readonly offset: number
  readonly says: string
}

/** Deeper than any file of ours. A file that is built to overflow the parser's stack is far deeper, and would end the process. */
const depthMax = 64
const widestIndent = 128

/** With `isForeign`, the file belongs to another program, and may have aliases and tags. */
export interface GuardOptions {
  readonly isForeign?: boolean
}

/**
 * Looks at the words of a YAML text before it is parsed, and rejects what must not reach the parser (nesting that
 * overflows its stack or its regular expressions) or has no place in a file of data (aliases, tags).
 * The lexer alone is linear and not recursive.
 */
export function guardYaml(text: string, { isForeign = false }: GuardOptions = {}): YamlRejection | null {
  const place: LexerPosition = { offset: 0, depth: 0, onLine: 0 }
  let isScalar = false
  for (const word of new (loadYaml().Lexer)().lex(text)) {
    if (isControl(word)) {
      // This marker announces a scalar, whose first character is text and not syntax.
      isScalar = word === "\x1f"
      continue
    }
    const says = isScalar || (isForeign && /^[*!]/.test(word)) ? null : checkToken(word, place)
    if (says !== null) return { offset: place.offset, says }
    place.offset += word.length
    isScalar = false
  }
  return null
}

interface LexerPosition {
  offset: number
  /** The number of open `[` and `{`. */
  depth: number
  /** The number of `-`, `?` and `:` on this line, each of which can open a level. */
  onLine: number
}

/**
 * Whether a token is one of the markers that the lexer inserts. They are not part of the text, and take no room in it.
 */
export const isControl = (word: string): boolean => word === "\x02" || word === "\x18" || word === "\x1f"

function checkToken(word: string, place: LexerPosition): string | null {
  const first = word[0] ?? ""
  if (first === "\n" || first === "\r") place.onLine = 0
  if (first === " " && place.onLine === 0 && word.length > widestIndent && place.depth === 0) return tooDeep
  if (first === "[" || first === "{") place.depth += 1
  if (first === "]" || first === "}") place.depth -= 1
  if (place.depth === 0 && (word === "-" || word === "?" || word === ":")) place.onLine += 1
  if (place.depth > depthMax || place.onLine > depthMax) return tooDeep
  if (place.depth < 0) return `expected a value, found ${first} that closes nothing`
  if (first === "*") return `expected a value, found the alias ${word.slice(0, 40)}; write the value out`
  if (first === "!") return `expected a plain value, found the tag ${word.slice(0, 40)}; leave it out`
  return null
}

const tooDeep = `expected at most ${depthMax} levels of nesting, found more`
