/**
 * Some lines of a text. `show` has ranges, separated by `|`. The range `A..B` goes from the next line that contains A to the
 * first one from there that contains B. Without A it starts at once, without B it goes to the end, and a plain `A` is one line.
 * `gap` stands for the lines that are left out.
 */
export function excerpt(text: string, show = "..", gap: readonly string[] = ["…"]): string {
  const lines = text.trimEnd().split("\n")
  const find = (part: string, from: number): number => {
    const found = lines.findIndex((line, at) => at >= from && line.includes(part))
    if (found < 0) throw new Error(`no line contains "${part}":\n${text}`)
    return found
  }
  const shown: string[] = []
  let next = 0
  for (const range of show.split("|")) {
    const [first = "", last = first] = range.split("..")
    const start = find(first, next)
    const end = last === "" ? lines.length : find(last, start) + 1
    shown.push(...(start > next ? gap : []), ...lines.slice(start, end))
    next = end
  }
  return [...shown, ...(next < lines.length ? gap : [])].join("\n")
}

/** Text without what differs from run to run: how long it took. */
export const maskTimes = (text: string): string => text.replaceAll(/\b[\d,.]+ (?:s|ms|min)\b/g, "some time")
