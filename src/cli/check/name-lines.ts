import { wrapped } from "../../support/text.ts"
import type { Io } from "../io.ts"

/** How much a report says of each thing: all (`--verbose`), a sentence for those that matter, or only names. */
export type Detail = "full" | "sentences" | "names"

/** A title and names in at most `linesMax` lines. The names that do not fit are counted. Nothing if there are none. */
export function nameLines(
  title: string,
  names: readonly string[],
  io: Io,
  linesMax = Number.POSITIVE_INFINITY,
): readonly string[] {
  const linesWith = (count: number): readonly string[] => {
    const more = count < names.length ? ` and ${names.length - count} more` : ""
    const lines = wrapped(`${title}: ${names.slice(0, count).join(", ")}${more}`, io.width, "", "  ")
    return lines.length > linesMax && count > 1 ? linesWith(count - 1) : lines
  }
  return names.length === 0 ? [] : linesWith(names.length)
}

/** The lines that a list may take if it is of little interest. */
export const minorLinesMax = { full: Number.POSITIVE_INFINITY, sentences: 2, names: 1 } as const satisfies Record<
  Detail,
  number
>
