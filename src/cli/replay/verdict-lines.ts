import { markOf } from "../../report/decide.ts"
import type { Report } from "../../report/report.ts"
import { formatHeadline } from "../../report/text.ts"
import { wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"

/** The line with the verdict, wrapped, and with its mark in colour. */
export function formatVerdictLines(
  report: Pick<Report, "verdict" | "tolerated">,
  says: string,
  io: Io,
): readonly string[] {
  const { good, bad, strong } = createStyles(io)
  const mark = markOf(report.verdict)
  const styled = `${{ "✓": good, "✗": bad, "?": strong }[mark](mark)} ${strong(report.verdict)}`
  const [first = "", ...rest] = wrapText(formatHeadline(report, says), io.width, "", "  ")
  return [first.replace(`${mark} ${report.verdict}`, styled), ...rest]
}

/** The line that accepts a violation is not wrapped, so that it can be copied. */
export const indentSentences = (sentences: readonly string[], io: Io, hanging = "  "): readonly string[] =>
  sentences.flatMap((text) => (text.startsWith("To accept") ? `  ${text}` : wrapText(text, io.width, "  ", hanging)))
