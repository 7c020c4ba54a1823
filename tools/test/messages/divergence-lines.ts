import { formatCount } from "../../../src/support/text.ts"
import type { Divergence, DivergenceLine, TestReport } from "../report.ts"
import { failsTest } from "../verdict.ts"
import { describeRepeatRate, formatRuleKind, titles } from "./sentences.ts"
import { type ReportStyle, wrapParagraph } from "./style.ts"

/** A case that could not be shrunk has more requests than anybody reads. The last ones say most. */
const maxShown = 12

export const markDivergence = (report: TestReport, divergence: Divergence): string =>
  failsTest(report, divergence) ? "✗" : "≠"

/** The rule, the requests that violate it, and the right response. */
export function formatDivergence(divergence: Divergence, report: TestReport, style: ReportStyle): readonly string[] {
  const { system } = report
  const { id, rule, feature } = divergence
  const { strong, faint, bad } = style.paint
  const mark = markDivergence(report, divergence)
  const rate = describeRepeatRate(divergence)
  const head = wrapParagraph(`${id} (${feature}, ${formatRuleKind(rule, system)})`, style, `${mark} `, "  ")
  return [
    ...head.map((line) => line.replace("✗", bad).replace(id, strong)),
    ...wrapParagraph(`${rule.says}.`, style, "  "),
    ...wrapParagraph(`Source: ${rule.source}`, style, "  ", "    ").map(faint),
    "",
    ...formatRequests(divergence.lines, style),
    ...formatResponses(divergence, system, style),
    ...(rate === undefined ? [] : wrapParagraph(rate, style, "  ")),
  ]
}

/**
 * Stands for a space at which `wrapParagraph` must not break. It is a blank Braille pattern, and is replaced after the
 * wrapping.
 */
const nonBreakingSpace = "\u2800"

const formatRequest = ({ request, via }: DivergenceLine): string =>
  via === undefined ? request : `${request} [${via.replaceAll(" ", nonBreakingSpace)}]`

function formatRequests(lines: readonly DivergenceLine[], style: ReportStyle): readonly string[] {
  const hidden = style.isVerbose || lines.length <= maxShown + 1 ? 0 : lines.length - maxShown
  const shown = lines.slice(hidden).flatMap((line, at) => {
    const number = hidden + at + 1
    const response = number === lines.length ? "" : ` →${nonBreakingSpace}${line.answer}`
    return wrapParagraph(`${formatRequest(line)}${response}`, style, `${String(number).padStart(5)}. `, " ".repeat(9))
  })
  return [
    ...(hidden === 0 ? [] : [`       ${formatCount(hidden, "earlier request")}, which --verbose lists`]),
    ...shown.map((line) => line.replace(/\[\w+\u2800v\d+\]/, style.paint.faint).replaceAll(nonBreakingSpace, " ")),
  ]
}

function formatResponses(
  { lines, expected }: Divergence,
  system: TestReport["system"],
  style: ReportStyle,
): readonly string[] {
  const labelled = (label: string, text: string): readonly string[] =>
    wrapParagraph(text, style, `       ${`${label}:`.padEnd(13)}`, " ".repeat(20))
  return [
    ...labelled("This server", lines.at(-1)?.answer ?? "").map(style.paint.bad),
    ...labelled(titles[system], expected).map(style.paint.good),
  ]
}
