import { QuorateError } from "../errors.ts"
import type { Checked, Finding } from "./checker.ts"
import { type Fed, feed } from "./feed.ts"
import type { JudgedSystem } from "./judged-system.ts"
import { newEventReader } from "./read/event-reader.ts"
import type { Header, History, LeftOut } from "./read/history.ts"
import { unlessStopped } from "./read/limits.ts"
import type { HistoryEvent } from "./read/line.ts"
import { operationsAt } from "./read/lines-in.ts"
import { settingsOf } from "./read/settings.ts"
import { type HistoryReport, type HistoryViolation, withOrigins } from "./report.ts"
import { shortened } from "./shortened.ts"

export interface JudgeHistoryOptions {
  /** Settings that replace those in the `config` of the header. */
  readonly config?: Readonly<Record<string, unknown>>
  /** Ends the judgement early. Then the verdict is `undecided`, unless something was found. */
  readonly shouldStop?: () => boolean
  /** Gets the verdict as soon as it is known, before a violation is explained. */
  readonly onVerdict?: (verdict: HistoryReport["verdict"]) => void
}

/** Gives the lines of a history to the checker of its system, and reports what that finds. */
export function reportOn<E extends HistoryEvent, C>(
  system: JudgedSystem<E, C>,
  history: History,
  header: Header,
  { shouldStop = () => false, onVerdict, config = {} }: JudgeHistoryOptions,
): HistoryReport {
  const checker = system.checker(settingsOf(system, history, header, config), {
    shouldStop,
    operationsAt: (places) => operationsAt<E>(system, history, places),
  })
  const reader = newEventReader<E>(system, history)
  const fed = feed(checker, history, reader, shouldStop)
  const leftOut = history.leftOut?.() ?? []
  // What was left out may show what is missing at the end.
  const checked = checker.end(fed.end === "whole" && leftOut.length === 0)
  const { findings, undecided } = checked
  if (fed.end instanceof QuorateError && findings.length === 0) throw fed.end
  if (findings.length > 0 && fed.end !== "whole") unlessStopped(() => history.verify?.())
  const verdict = verdictOn(checked, fed)
  onVerdict?.(verdict)
  const originOf = history.originOf ?? ((number: number) => number)
  const [violation, ...others] = findings.map((one) => shortened(withOrigins(explanationOf(one), originOf)))
  const until = findings[0]?.line ?? Number.POSITIVE_INFINITY
  const operations = fed.answers.findLastIndex((number) => number < until) + 1
  const explained = operations + fed.requests.findLastIndex((number) => number <= until) + 1
  const isStopped = verdict === "undecided" && (fed.end === "stopped" || shouldStop())
  return {
    system: system.name,
    verdict,
    explained: explained === 0 || history.originOf === undefined ? explained : originOf(explained + 1),
    operations,
    parts: checked.parts,
    get witness() {
      return checked.witness()
    },
    ...(violation && { violation }),
    ...(others.length > 0 && { others }),
    undecided: undecided.map(({ part, line }) => ({ part, line: originOf(line) })),
    ...(isStopped && { stoppedAt: fed.last && originOf(fed.last) }),
    leftOut: [leftOut, reader.leftOut(), checked.leftOut, unread(fed)].flat(),
  }
}

function verdictOn(
  { findings, undecided, isUnreached, isStopped }: Checked,
  { end, hasSucceeded }: Fed,
): HistoryReport["verdict"] {
  if (findings.length > 0) return "violated"
  if (end === "stopped" || isStopped === true || undecided.length > 0) return "undecided"
  return hasSucceeded && isUnreached !== true ? "allowed" : "unreached"
}

/** An explanation may read the file again, and that can be stopped too. */
function explanationOf(finding: Finding): HistoryViolation {
  const { line } = finding
  const operation = { lines: [line], process: "?", request: "?", answer: "?" }
  return unlessStopped(() => finding.explain()) ?? { line, part: "?", operation, allowed: [], matters: [] }
}

const unread = ({ end }: Fed): readonly LeftOut[] =>
  end instanceof QuorateError ? [{ what: "the rest of the history", why: `It cannot be read: ${end.message}` }] : []
