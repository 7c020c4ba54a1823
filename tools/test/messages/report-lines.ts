import { markOf } from "../../../src/report/decide.ts"
import { describeDoubts, formatHeadline } from "../../../src/report/text.ts"
import type { TestReport } from "../report.ts"
import { listDivergences } from "../verdict.ts"
import { formatDivergence } from "./divergence-lines.ts"
import { describeCoverage, describeVerdict, listRemarks, type TestReportView } from "./sentences.ts"
import { type ReportStyle, wrapParagraph } from "./style.ts"
import { formatRules, formatTable } from "./table.ts"

/** The report for people: the verdict, the table of features, and each divergence. */
export function formatReport(tested: TestReportView, style: ReportStyle): readonly string[] {
  const { report } = tested
  const fresh = listDivergences(report).filter(({ isKnown }) => !isKnown)
  const known = report.tolerated.filter(({ isKnown }) => isKnown)
  const blocks = [
    [...formatVerdict(report, style), ...wrapParagraph(describeCoverage(tested), style, "  ")],
    formatTable(tested, style),
    style.isVerbose ? formatRules(tested, style) : [],
    [...describeDoubts(report), ...listRemarks(tested)].flatMap((text) => wrapParagraph(text, style, "  ", "    ")),
    ...fresh.map((one) => formatDivergence(one, report, style)),
    known.map(({ id, feature }) => style.paint.faint(`≠ known: ${id} (${feature})`)),
    // After several divergences, the verdict at the top has left the screen, so it is repeated.
    fresh.length > 1 ? formatVerdict(report, style) : [],
  ]
  return blocks.filter(({ length }) => length > 0).flatMap((block, at) => (at === 0 ? block : ["", ...block]))
}

function formatVerdict(report: TestReport, style: ReportStyle): readonly string[] {
  const { verdict } = report
  const { good, bad, strong } = style.paint
  const paint = verdict === "passed" ? good : verdict === "violated" ? bad : String
  const [first = "", ...rest] = wrapParagraph(formatHeadline(report, describeVerdict(report)), style, "", "  ")
  return [first.replace(markOf(verdict), paint).replace(verdict, strong), ...rest]
}
