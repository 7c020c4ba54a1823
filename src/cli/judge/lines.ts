import type { HistoryReport, HistoryViolation, ToldOperation } from "../../oracle/history/report.ts"
import { short } from "../../oracle/history/shortened.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"
import {
  impossibleText,
  type Judged,
  marks,
  meanings,
  notJudged,
  otherViolations,
  placeOf,
  textOf,
} from "./sentences.ts"

/** The verdict on one history for people. */
export function verdictLines(name: string, verdict: HistoryReport["verdict"], io: Io): readonly string[] {
  const { good, bad, strong } = paintFor(io)
  const paint = verdict === "allowed" ? good : verdict === "violated" ? bad : String
  return wrapText(
    `${paint(marks[verdict])} ${strong(verdict)}: ${escapeControlCharacters(name)}: ${meanings[verdict]}`,
    io.width,
    "",
    "  ",
  )
}

/** What follows the verdict. */
export function detailLines(judged: Judged, io: Io): readonly string[] {
  const { violation, operations, parts } = judged.report
  const others = otherViolations(judged).flatMap((text) => paragraph(text, io, "", "  "))
  return [
    violation === undefined
      ? [`  Checked: ${formatCount(operations, "response")} about ${formatCount(parts, "part")} of the system`]
      : violationLines(violation, placeOf(judged.history), io),
    others.length === 0 ? [] : ["", ...others],
    notJudged(judged).flatMap((text) => paragraph(text, io)),
  ].flat()
}

export const witnessLines = ({ witness }: HistoryReport, io: Io): readonly string[] =>
  witness.flatMap(({ part, lines }) => [
    "",
    paintFor(io).strong(escapeControlCharacters(part)),
    ...lines.map((line) => `  ${escapeControlCharacters(short(line))}`),
  ])

const paragraph = (text: string, { width }: Io, first = "  ", rest = "    "): readonly string[] =>
  wrapText(escapeControlCharacters(text), width, first, rest)

function violationLines(violation: HistoryViolation, place: string, io: Io): readonly string[] {
  const { line, allowed, promise: property, anomaly, matters } = violation
  return [
    "",
    ...paragraph(`${place} ${line}: ${impossibleText(violation)}`, io, "", "  ").map(paintFor(io).strong),
    ...(allowed.length === 0 ? [] : paragraph(`Expected: ${allowed.join(", or ")}`, io)),
    ...(property === undefined ? [] : paragraph(`Violated: ${property.name}. ${property.says}`, io)),
    ...(anomaly === undefined ? [] : paragraph(`Jepsen calls this ${anomaly}.`, io)),
    ...(matters.length === 0 ? [] : contradictionLines(matters, io)),
  ]
}

/** A long history can leave more operations than anybody reads. The last ones say most. */
const shownMost = 20

const contradictionLines = (matters: readonly ToldOperation[], io: Io): readonly string[] => [
  "",
  matters.length === 1 ? "This response is impossible on its own:" : "These responses contradict each other:",
  ...(matters.length > shownMost
    ? [`               ${matters.length - shownMost} earlier operations (see --json), and`]
    : []),
  ...matters.slice(-shownMost).flatMap((one) => paragraph(textOf(one), io, linesOf(one), " ".repeat(15))),
]

/** The lines of an operation, in a column of their own. */
const linesOf = ({ lines }: ToldOperation): string => `${lines.join("–").padStart(13)}  `
