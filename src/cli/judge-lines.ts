import type { History } from "../judge/read/history.ts"
import type { HistoryReport, HistoryViolation, ToldOperation } from "../judge/report.ts"
import { counted, wrapped } from "../trace/text.ts"
import { type Io, paintFor } from "./io.ts"

/** The verdict on one history for people. */
export function judgeLines(
  { name, counts }: History,
  report: HistoryReport,
  isWitness: boolean,
  io: Io,
): readonly string[] {
  const { good, bad, strong } = paintFor(io)
  const { verdict, violation, operations, parts, witness } = report
  const mark = verdict === "allowed" ? good("✓") : verdict === "violated" ? bad("✗") : "?"
  const size = `${counted(operations, "answer")} about ${counted(parts, "part")} of the system`
  return [
    ...wrapped(`${mark} ${strong(verdict)}: ${name}: ${meanings[verdict]}`, io.width, "", "  "),
    ...(violation === undefined
      ? [`  Judged: ${size}`]
      : violationLines(violation, counts === "events" ? "Event" : "Line", io)),
    ...report.undecided.map(({ part, line }) => `  Too many states are possible for ${part} from line ${line} on.`),
    ...report.leftOut.flatMap(({ what, why }) => wrapped(`Left out: ${what}. ${why}`, io.width, "  ", "    ")),
    ...(isWitness ? witness.flatMap(({ part, lines }) => ["", strong(part), ...lines.map((line) => `  ${line}`)]) : []),
  ]
}

/** What a verdict on a history means. */
export const meanings = {
  allowed: "a correct system can give all these answers.",
  violated: "no correct system gives all these answers.",
  undecided: "no impossible answer was found, but not everything could be judged.",
  unreached: "there is no answer to judge.",
} as const satisfies Record<HistoryReport["verdict"], string>

function violationLines(violation: HistoryViolation, place: string, io: Io): readonly string[] {
  const { line, operation, allowed, promise, matters } = violation
  const { strong } = paintFor(io)
  return [
    "",
    ...wrapped(`${place} ${line}: ${textOf(operation)}`, io.width, "", "  ").map(strong),
    ...(allowed.length === 0 ? [] : wrapped(`Right would be: ${allowed.join(", or ")}`, io.width, "  ", "    ")),
    ...(promise === undefined ? [] : wrapped(`Broken: ${promise.name}. ${promise.says}`, io.width, "  ", "    ")),
    "",
    matters.length === 1
      ? "This answer is impossible, whatever the others say:"
      : "These answers contradict each other:",
    ...(matters.length > shownMost
      ? [`               ${matters.length - shownMost} earlier ones, which --json lists, and`]
      : []),
    ...matters.slice(-shownMost).flatMap((one) => wrapped(textOf(one), io.width, linesOf(one), " ".repeat(15))),
  ]
}

/** A long history can leave more operations than anybody reads. The last ones say most. */
const shownMost = 20

/** An operation in a sentence. */
export const textOf = ({ process, request, answer }: ToldOperation): string =>
  `client ${process} ${request} → ${answer}`

/** The lines of an operation, in a column of their own. */
const linesOf = ({ lines }: ToldOperation): string => `${lines.join("–").padStart(13)}  `
