type Fields = Readonly<Record<string, unknown>>

export const isMap = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/** A value in short notation: `{offset: 3, epoch: 1}`. */
export function formatData(value: unknown): string {
  if (value === undefined) return "absent"
  if (value === null) return "none"
  if (Array.isArray(value)) return `[${value.map(formatData).join(", ")}]`
  if (!isMap(value)) return String(value)
  return `{${Object.entries(value)
    .map(([key, part]) => `${key}: ${formatData(part)}`)
    .join(", ")}}`
}

/** Cuts a line at its end. */
export const truncateLine = (line: string, limit: number): string =>
  line.length > limit ? `${line.slice(0, limit - 1)}…` : line

/** Characters that stay in front of the first difference. */
const context = 10

/** Cuts several texts to a limit each, so that the first difference between them stays visible. */
export function truncateAlike(texts: readonly string[], limit: number): readonly string[] {
  if (texts.every(({ length }) => length <= limit)) return texts
  const [first = "", ...others] = texts
  let same = 0
  while (same < first.length && others.every((other) => other[same] === first[same])) same += 1
  const from = others.length === 0 || same + context <= limit / 2 ? 0 : Math.max(same - context, 0)
  return texts.map((text) => truncateLine(from === 0 ? text : `…${text.slice(from)}`, limit))
}

/** A number with commas between thousands, the same on every machine. */
export function formatNumber(count: number): string {
  return String(count).replaceAll(/\B(?=(\d{3})+$)/g, ",")
}

/** `1 step`, `2 steps`. */
export const formatCount = (count: number, one: string, many = `${one}s`): string =>
  `${formatNumber(count)} ${count === 1 ? one : many}`

/** `a, b and c`. */
export const formatList = (words: readonly string[], last = "and"): string =>
  words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} ${last} ${words.at(-1)}`

/** Breaks a text at spaces so that no line is longer than `width`. The first line and the others begin as given. */
export function wrapText(text: string, width: number, first = "", rest = first): readonly string[] {
  const lines: string[] = []
  let line = first
  let isEmpty = true
  for (const word of text.trim().split(/\s+/)) {
    if (!isEmpty && line.length + 1 + word.length > Math.max(width, 20)) {
      lines.push(line)
      line = rest + word
    } else line += isEmpty ? word : ` ${word}`
    isEmpty = false
  }
  return [...lines, line]
}
