import type { TestReport } from "../report.ts"
import { divergenceLines } from "./divergence-lines.ts"
import { type Look, paragraph } from "./look.ts"
import { effortText, findingText, inOrder, remarks, type Tested, verdictMarks } from "./sentences.ts"
import { ruleLines, tableLines } from "./table.ts"

/** The report for people: the verdict, the table of features, and each divergence. */
export function reportLines(tested: Tested, look: Look): readonly string[] {
  const { report } = tested
  const fresh = inOrder(report).filter(({ isKnown }) => !isKnown)
  const known = report.divergences.filter(({ isKnown }) => isKnown)
  const blocks = [
    [...verdictLines(report, look), ...paragraph(effortText(tested), look, "  ")],
    tableLines(tested, look),
    look.isVerbose ? ruleLines(tested, look) : [],
    remarks(tested).flatMap((text) => paragraph(text, look, "  ", "    ")),
    ...fresh.map((one) => divergenceLines(one, report.system, look)),
    known.map(({ id, feature }) => look.paint.faint(`≠ known: ${id} (${feature})`)),
    // The first line has left the screen by now.
    fresh.length > 1 ? verdictLines(report, look) : [],
  ]
  return blocks.filter(({ length }) => length > 0).flatMap((block, at) => (at === 0 ? block : ["", ...block]))
}

function verdictLines(report: TestReport, look: Look): readonly string[] {
  const { verdict } = report
  const { good, bad, strong } = look.paint
  const paint = verdict === "passed" ? good : verdict === "violated" ? bad : String
  const [first = "", ...rest] = paragraph(`${verdict}: ${findingText(report)}`, look, `${verdictMarks[verdict]} `, "  ")
  return [first.replace(verdictMarks[verdict], paint).replace(verdict, strong), ...rest]
}
