import { formatCount } from "../../../support/text.ts"
import type { Divergence, Line, TestReport } from "../report.ts"
import { type Look, paragraph } from "./look.ts"
import { failsTest, kindText, rateText, titles } from "./sentences.ts"

/** A case that could not be shrunk has more requests than anybody reads. The last ones say most. */
const shownMost = 12

export const markOf = (divergence: Divergence): string => (failsTest(divergence) ? "✗" : "≠")

/** The rule, the requests that violate it, and the right response. */
export function divergenceLines(divergence: Divergence, system: TestReport["system"], look: Look): readonly string[] {
  const { id, rule, feature } = divergence
  const { strong, faint, bad } = look.paint
  const mark = markOf(divergence)
  const rate = rateText(divergence)
  const head = paragraph(`${id} (${feature}, ${kindText(rule, system)})`, look, `${mark} `, "  ")
  return [
    ...head.map((line) => line.replace("✗", bad).replace(id, strong)),
    ...paragraph(`${rule.says}.`, look, "  "),
    ...paragraph(`Source: ${rule.source}`, look, "  ", "    ").map(faint),
    "",
    ...requestLines(divergence.lines, look),
    ...answerLines(divergence, system, look),
    ...(rate === undefined ? [] : paragraph(rate, look, "  ")),
  ]
}

/** A space that `wrapped` does not break at. */
const tie = "\u2800"

const requestText = ({ request, via }: Line): string =>
  via === undefined ? request : `${request} [${via.replaceAll(" ", tie)}]`

function requestLines(lines: readonly Line[], look: Look): readonly string[] {
  const hidden = look.isVerbose || lines.length <= shownMost + 1 ? 0 : lines.length - shownMost
  const shown = lines.slice(hidden).flatMap((line, at) => {
    const number = hidden + at + 1
    const answer = number === lines.length ? "" : ` →${tie}${line.answer}`
    return paragraph(`${requestText(line)}${answer}`, look, `${String(number).padStart(5)}. `, " ".repeat(9))
  })
  return [
    ...(hidden === 0 ? [] : [`       ${formatCount(hidden, "earlier request")}, which --verbose lists`]),
    ...shown.map((line) => line.replace(/\[\w+\u2800v\d+\]/, look.paint.faint).replaceAll(tie, " ")),
  ]
}

function answerLines({ lines, expected }: Divergence, system: TestReport["system"], look: Look): readonly string[] {
  const labelled = (label: string, text: string): readonly string[] =>
    paragraph(text, look, `       ${`${label}:`.padEnd(13)}`, " ".repeat(20))
  return [
    ...labelled("This server", lines.at(-1)?.answer ?? "").map(look.paint.bad),
    ...labelled(titles[system], expected).map(look.paint.good),
  ]
}
