import { wrapText } from "../../support/text.ts"
import type { Io } from "../io.ts"

/** How much a report says of each thing: all (`--verbose`), a sentence for those that matter, or only names. */
export type ReportDetail = "full" | "sentences" | "names"

/** A title and names in at most `linesMax` lines, or as many as the first name needs. The names that do not fit are counted. */
export function formatNameList(
  title: string,
  names: readonly string[],
  io: Io,
  linesMax = Number.POSITIVE_INFINITY,
  indent = "",
): readonly string[] {
  if (names.length === 0) return []
  const linesWith = (count: number): readonly string[] => {
    const more = count < names.length ? ` and ${names.length - count} more` : ""
    return wrapText(`${title}: ${names.slice(0, count).join(", ")}${more}`, io.width, indent, `${indent}  `)
  }
  const room = Math.max(linesMax, linesWith(1).length)
  return linesWith(names.findLastIndex((_, index) => linesWith(index + 1).length <= room) + 1)
}

/** The lines that a list may take if it is of little interest. */
export const minorLinesMax = { full: Number.POSITIVE_INFINITY, sentences: 2, names: 1 } as const satisfies Record<
  ReportDetail,
  number
>
