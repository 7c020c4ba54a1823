import type { YamlPiece } from "./yaml-pieces.ts"

/** The start of a line up to its value: indentation, dashes, a key, an anchor and a tag. */
const head =
  /( *)((?:- +){0,64})((?:"[^"\n]{0,500}"|'[^'\n]{0,500}'|[^\s"'[{#|>](?:[^\n#]|(?<! )#){0,500}?) {0,50}:(?:[ \t]+|(?=\n)))?(?:[&!]\S+[ \t]*){0,2}/y

/**
 * Indents the later lines of quoted values and of `[…]` and `{…}`. YAML wants them deeper than their key, but the
 * parsers of Go and Python do not, so Compose, kubectl and Helm accept such files. Undefined if nothing changes, or if
 * the text grows beyond `longest`.
 */
export function fixIndentation({ text, offsetOf }: YamlPiece, longest: number): YamlPiece | undefined {
  const parts: string[] = []
  /** Where each indented line starts in the old text, and how many spaces were added up to there. */
  const shifts: { readonly at: number; readonly added: number }[] = []
  let copied = 0
  let added = 0
  for (const { start, end, column } of findEnclosedValues(text))
    for (const { index, 1: spaces = "" } of text.slice(start, end).matchAll(/\n( *)(?=[^\n ])/g)) {
      if (spaces.length > column) continue
      const at = start + index + 1
      const missing = column + 1 - spaces.length
      added += missing
      if (text.length + added > longest) return undefined
      parts.push(text.slice(copied, at), " ".repeat(missing))
      shifts.push({ at, added })
      copied = at
    }
  if (added === 0) return undefined
  // Maps an index in the new text to the old one, by a binary search in `shifts`.
  const before = (index: number): number => {
    let low = 0
    let high = shifts.length
    while (low < high) {
      const middle = (low + high) >> 1
      const { at = 0, added = 0 } = shifts[middle] ?? {}
      if (at + added <= index) low = middle + 1
      else high = middle
    }
    return index - (shifts[low - 1]?.added ?? 0)
  }
  return { text: parts.join("") + text.slice(copied), offsetOf: (index) => offsetOf(before(index)) }
}

/** The values in quotes or brackets, each with the column of its key or dash. */
function* findEnclosedValues(text: string): Generator<{ start: number; end: number; column: number }> {
  let column = -1
  let isInText = false
  for (let at = 0; at < text.length; at = text.indexOf("\n", at) + 1 || text.length) {
    head.lastIndex = at
    const [all = "", spaces = "", dashes = "", key] = head.exec(text) ?? []
    if (/[\n#]/.test(text.charAt(at + spaces.length)) || (isInText && spaces.length > column)) continue
    if (key !== undefined || dashes !== "") column = spaces.length + (key ? dashes.length : dashes.lastIndexOf("-"))
    const start = at + all.length
    const isEnclosed = /["'[{]/.test(text.charAt(start))
    isInText = !isEnclosed && column >= 0 && !/[\n#]/.test(text.charAt(start))
    if (!isEnclosed) continue
    at = endOf(text, start)
    yield { start, end: at, column }
  }
}

/** The index after the quote or the bracket that closes the one at `start`. */
function endOf(text: string, start: number): number {
  let depth = 0
  let quote = ""
  let previous = ","
  for (let at = start; at < text.length; at += 1) {
    const sign = text.charAt(at)
    if (quote !== "") {
      if (quote === '"' ? sign === "\\" : sign === "'" && text[at + 1] === "'") at += 1
      else if (sign === quote) quote = ""
    } else if (/["']/.test(sign) && /[,:[{]/.test(previous)) quote = sign
    else if (sign === "#" && /\s/.test(text.charAt(at - 1))) {
      at = (text.indexOf("\n", at) + 1 || text.length) - 1
      continue
    } else if (sign === "[" || sign === "{") depth += 1
    else if (sign === "]" || sign === "}") depth -= 1
    if (depth === 0 && quote === "") return at + 1
    if (/\S/.test(sign)) previous = sign
  }
  return text.length
}
