import type { TestReport } from "../report.ts"
import { formatDivergence } from "./divergence-lines.ts"
import {
  describeCoverage,
  describeVerdict,
  listRemarks,
  sortDivergences,
  type TestReportView,
  verdictMarks,
} from "./sentences.ts"
import { type ReportStyle, wrapParagraph } from "./style.ts"
import { formatRules, formatTable } from "./table.ts"

/** The report for people: the verdict, the table of features, and each divergence. */
export function formatReport(tested: TestReportView, style: ReportStyle): readonly string[] {
  const { report } = tested
  const fresh = sortDivergences(report).filter(({ isKnown }) => !isKnown)
  const known = report.divergences.filter(({ isKnown }) => isKnown)
  const blocks = [
    [...formatVerdict(report, style), ...wrapParagraph(describeCoverage(tested), style, "  ")],
    formatTable(tested, style),
    style.isVerbose ? formatRules(tested, style) : [],
    listRemarks(tested).flatMap((text) => wrapParagraph(text, style, "  ", "    ")),
    ...fresh.map((one) => formatDivergence(one, report.system, style)),
    known.map(({ id, feature }) => style.paint.faint(`≠ known: ${id} (${feature})`)),
    // The first line has left the screen by now.
    fresh.length > 1 ? formatVerdict(report, style) : [],
  ]
  return blocks.filter(({ length }) => length > 0).flatMap((block, at) => (at === 0 ? block : ["", ...block]))
}

function formatVerdict(report: TestReport, style: ReportStyle): readonly string[] {
  const { verdict } = report
  const { good, bad, strong } = style.paint
  const paint = verdict === "passed" ? good : verdict === "violated" ? bad : String
  const [first = "", ...rest] = wrapParagraph(
    `${verdict}: ${describeVerdict(report)}`,
    style,
    `${verdictMarks[verdict]} `,
    "  ",
  )
  return [first.replace(verdictMarks[verdict], paint).replace(verdict, strong), ...rest]
}
