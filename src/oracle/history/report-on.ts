// Runs a system's checker over a history, and turns its result into the verdict and the report.
//
// The verdict also depends on the state of the file. A violation counts even if a later line is malformed, but not if
// it comes after a line that had to be left out, which might have explained it. If some names look misspelt, the
// history is checked a second time with them corrected, and the verdict is `undecided` if the two results differ.

import { QuorateError } from "../../support/errors.ts"
import type { HistoryCheckResult, ImpossibleResponse } from "./checker.ts"
import { feed, type HistoryReadProgress } from "./feed.ts"
import type { HistorySystem } from "./judged-system.ts"
import { newEventReader } from "./read/event-reader.ts"
import type { History, HistoryHeader, LeftOut } from "./read/history.ts"
import { unlessStopped } from "./read/limits.ts"
import type { HistoryEvent } from "./read/line.ts"
import { operationsAt } from "./read/lines-in.ts"
import { readSettings } from "./read/settings.ts"
import { type HistoryReport, type HistoryViolation, withOrigins } from "./report.ts"
import { truncateViolation } from "./truncate.ts"

export interface JudgeHistoryOptions {
  /** Settings that replace those in the `config` of the header. */
  readonly config?: Readonly<Record<string, unknown>>
  /** Return true to stop the check early. Then the verdict is `undecided`, unless something was found. */
  readonly shouldStop?: () => boolean
  /** Gets the verdict as soon as it is known, before a violation is explained. */
  readonly onVerdict?: (verdict: HistoryReport["verdict"]) => void
}

/** Gives the lines of a history to the checker of its system, and reports what that finds. */
export function createHistoryReport<E extends HistoryEvent, C>(
  system: HistorySystem<E, C>,
  history: History,
  header: HistoryHeader,
  { shouldStop = () => false, onVerdict, config = {} }: JudgeHistoryOptions,
): HistoryReport {
  const settings = readSettings(system, history, header, config)
  const judge = (fixesTypos: boolean) => {
    const checker = system.checker(settings, {
      shouldStop,
      operationsAt: (places) => operationsAt<E>(system, history, places),
    })
    const reader = newEventReader<E>(system, history, fixesTypos)
    const progress = feed(checker, history, reader, shouldStop)
    const ofFile = history.leftOut?.() ?? []
    // What was left out may show what is missing at the end.
    const checked = checker.end(progress.end === "whole" && ofFile.length === 0)
    const leftOut = [ofFile, reader.leftOut(), checked.leftOut, unread(progress)].flat()
    return {
      reader,
      progress,
      checked,
      leftOut,
      verdict: decideVerdict(checked, progress, leftOut, fixesTypos ? Number.POSITIVE_INFINITY : reader.firstMisfit()),
    }
  }
  const { reader, progress, checked, leftOut, verdict: asWritten } = judge(false)
  const { undecided } = checked
  if (progress.end instanceof QuorateError && asWritten !== "violated") throw progress.end
  if (asWritten === "violated" && progress.end !== "whole") unlessStopped(() => history.verify?.())

  // A name that is nearly a known one may be the recorder's own. So a verdict must hold in both readings, if both fit the format.
  const other = asWritten !== "undecided" && reader.hasNearMisses() ? judge(true) : undefined
  const verdict =
    other === undefined || other.progress.end instanceof QuorateError || other.verdict === asWritten
      ? asWritten
      : "undecided"
  const findings = verdict === "violated" ? checked.findings : []
  onVerdict?.(verdict)
  const originOf = history.originOf ?? ((number: number) => number)
  const [violation, ...others] = findings.map((one) => truncateViolation(withOrigins(explainFinding(one), originOf)))
  const until = findings[0]?.line ?? Number.POSITIVE_INFINITY
  const operations = progress.answers.findLastIndex((number) => number < until) + 1
  // The requests and responses before the first impossible response.
  const explained = operations + progress.requests.findLastIndex((number) => number <= until) + 1
  const isStopped = verdict === "undecided" && (progress.end === "stopped" || shouldStop())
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
    ...(isStopped && { stoppedAt: progress.last && originOf(progress.last) }),
    leftOut,
  }
}

/**
 * `firstMisfit` is the first line that was left out because it did not fit the format, or Infinity. Such a line could
 * explain a later violation or hide one. `unreached` means that no operation succeeded in a way that shows a working
 * server.
 */
function decideVerdict(
  { findings, undecided, isUnreached, isStopped }: HistoryCheckResult,
  { end, hasSucceeded }: HistoryReadProgress,
  leftOut: readonly LeftOut[],
  firstMisfit: number,
): HistoryReport["verdict"] {
  if (findings[0] !== undefined) return findings[0].line < firstMisfit ? "violated" : "undecided"
  if (end === "stopped" || isStopped === true || undecided.length > 0) return "undecided"
  if (!hasSucceeded || isUnreached === true) return "unreached"
  return Number.isFinite(firstMisfit) || leftOut.some(({ isDoubt }) => isDoubt) ? "undecided" : "allowed"
}

/** An explanation may read the file again, and that can be stopped too. */
function explainFinding(finding: ImpossibleResponse): HistoryViolation {
  const { line } = finding
  const operation = { lines: [line], process: "?", request: "?", answer: "?" }
  return unlessStopped(() => finding.explain()) ?? { line, part: "?", operation, allowed: [], matters: [] }
}

const unread = ({ end }: HistoryReadProgress): readonly LeftOut[] =>
  end instanceof QuorateError ? [{ what: "the rest of the history", why: `It cannot be read: ${end.message}` }] : []
