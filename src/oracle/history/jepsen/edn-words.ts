/** What each character of ASCII is in EDN. */
const kinds = new Uint8Array(128)
const inWord = 0
const blank = 1
const delimiter = 2
for (const character of " \t\n\r\f,") kinds[character.charCodeAt(0)] = blank
for (const character of '()[]{}";') kinds[character.charCodeAt(0)] = delimiter

const kindAt = (text: string, at: number): number | undefined => {
  const code = text.charCodeAt(at)
  return code < kinds.length ? kinds[code] : inWord
}

/** The first place from `from` on that is no blank and no comment. */
export function skip(text: string, from: number): number {
  let at = from
  while (at < text.length)
    if (kindAt(text, at) === blank) at += 1
    else if (text.charCodeAt(at) === 0x3b) at = text.indexOf("\n", at) + 1 || text.length
    else break
  return at
}

export function endOfWord(text: string, from: number): number {
  let at = from
  while (at < text.length && kindAt(text, at) === inWord) at += 1
  return at
}

/** A number, a constant or a symbol. Ratios, and whole numbers beyond 2^53, stay text. */
export function wordOf(word: string): unknown {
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
export const characterOf = (name: string): string =>
  names.get(name) ?? (/^u[\da-f]{4}$/i.test(name) ? String.fromCharCode(Number.parseInt(name.slice(1), 16)) : name)

export const unescaped = (text: string): string =>
  text.replaceAll(/\\(u[\da-fA-F]{4}|.)/gs, (_, name: string) => escapes.get(name) ?? characterOf(name))
