/*
 * Splits JSON text without parsing its values, so that they keep their exact text. `JSON.parse` would round a 64-bit
 * id, and it gives no source text for an object or an array.
 */

/** Finds the end of the object or array that opens at `start`, and the text between its own commas and colons. */
export function scanContainer(text: string, start = 0): { readonly end: number; readonly parts: readonly string[] } {
  const parts: string[] = []
  let depth = 0
  let from = start + 1
  let isInString = false
  for (let at = start; at < text.length; at += 1) {
    const sign = text.charAt(at)
    if (sign === "\\") at += 1
    if (sign === '"') isInString = !isInString
    if (isInString) continue
    if (depth === 1 && ",:]}".includes(sign)) {
      parts.push(text.slice(from, at))
      from = at + 1
    }
    if ("[{".includes(sign)) depth += 1
    if ("]}".includes(sign)) depth -= 1
    if (depth === 0) return { end: at + 1, parts: parts.filter((part) => part.trim() !== "") }
  }
  return { end: text.length, parts }
}

/** The items of a valid array, or the alternating names and values of a valid object. */
export const splitItems = (json: string): readonly string[] => scanContainer(json).parts.map((part) => part.trim())

/** The names and values of a valid object, or of an array in which they alternate. */
export const splitMembers = (json: string): readonly (readonly [name: string, json: string])[] =>
  splitItems(json).flatMap((item, at, items) => (at % 2 === 0 ? [[unquote(item), items[at + 1] ?? "null"]] : []))

/** The content of a string. Any other value stays as it is. */
export const unquote = (json: string): string => (json.startsWith('"') ? JSON.parse(json) : json)
