import {
  describeOperation,
  type HistoryReport,
  type HistoryViolation,
  type ToldOperation,
} from "../../oracle/history/report.ts"
import { truncate } from "../../oracle/history/truncate.ts"
import { markOf } from "../../report/decide.ts"
import { formatHeadline } from "../../report/text.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import {
  type CheckedHistory,
  describeAcceptance,
  describeGuarantee,
  describeOtherViolations,
  describeUnchecked,
  positionLabel,
} from "./sentences.ts"

/** The verdict on one history for people. */
export function formatVerdict(
  name: string,
  verdict: HistoryReport["verdict"],
  summary: string,
  io: Io,
): readonly string[] {
  const { good, bad } = createStyles(io)
  // `String` leaves the text of an undecided verdict as it is.
  const paint = { "✓": good, "✗": bad, "?": String }[markOf(verdict)]
  return paragraph(formatHeadline({ verdict, tolerated: [] }, `${name}: ${summary}.`), io, "", "  ").map((line) =>
    paint(line),
  )
}

/** What follows the verdict. */
export function formatDetails(judged: CheckedHistory, io: Io): readonly string[] {
  const { violation, operations, parts } = judged.report
  const others = describeOtherViolations(judged).flatMap((text) => paragraph(text, io, "", "  "))
  return [
    violation === undefined
      ? [`  Checked: ${formatCount(operations, "response")} about ${formatCount(parts, "part")} of the system`]
      : formatViolation(violation, describeGuarantee(judged.report), positionLabel(judged.history), io),
    others.length === 0 ? [] : ["", ...others],
    describeUnchecked(judged).flatMap((text) => paragraph(text, io)),
    describeAcceptance(judged.report).flatMap((text) => ["", text]),
  ].flat()
}

export const formatWitness = ({ witness }: HistoryReport, io: Io): readonly string[] =>
  witness.flatMap(({ part, lines }) => [
    "",
    createStyles(io).strong(escapeControlCharacters(part)),
    ...lines.map((line) => `  ${escapeControlCharacters(truncate(line))}`),
  ])

const paragraph = (text: string, { width }: Io, first = "  ", rest = "    "): readonly string[] =>
  wrapText(escapeControlCharacters(text), width, first, rest)

function formatViolation(
  violation: HistoryViolation,
  guarantee: readonly string[],
  place: string,
  io: Io,
): readonly string[] {
  const { line, allowed, says, property, description, anomaly, matters } = violation
  return [
    "",
    ...paragraph(`${place} ${line}: ${says}`, io, "", "  ").map(createStyles(io).strong),
    ...(allowed.length === 0 ? [] : paragraph(`Expected: ${allowed.join(", or ")}`, io)),
    ...(description === undefined ? [] : paragraph(`Violated: ${property}. ${description}`, io)),
    ...(anomaly === undefined ? [] : paragraph(`Jepsen calls this ${anomaly}.`, io)),
    ...guarantee.flatMap((text) => paragraph(text, io)),
    ...(matters.length === 0 ? [] : formatContradiction(matters, io)),
  ]
}

/** A long history can leave more operations than anybody reads. The last ones say most. */
const maxShown = 20

/** `matters` are the few operations that contradict each other. The last ones are shown. */
const formatContradiction = (matters: readonly ToldOperation[], io: Io): readonly string[] => [
  "",
  matters.length === 1 ? "This response is impossible on its own:" : "These responses contradict each other:",
  ...(matters.length > maxShown
    ? [`               ${matters.length - maxShown} earlier operations (see --json), and`]
    : []),
  ...matters
    .slice(-maxShown)
    .flatMap((one) => paragraph(describeOperation(one), io, formatLineNumbers(one), " ".repeat(15))),
]

/** The lines of an operation, in a column of their own. */
const formatLineNumbers = ({ lines }: ToldOperation): string => `${lines.join("–").padStart(13)}  `
