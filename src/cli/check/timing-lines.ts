import type { CheckResult, TimingsReport } from "../../commands/check/outcome.ts"
import { isPassingVerdict, listCheckedProperties } from "../../commands/check/results.ts"
import { formatTraceStep } from "../../formats/trace/steps.ts"
import { formatBuild } from "../../support/build-id.ts"
import { formatCount, formatNumber, wrapText } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { formatDetails } from "./details.ts"
import { formatAllowedOutcomes } from "./known-bug-lines.ts"
import { explainVerdict } from "./meaning.ts"
import { formatNameList } from "./name-lines.ts"
import { formatRerunCommand } from "./rerun-command.ts"
import type { CheckRequest } from "./run-options.ts"
import { formatNoteLines, formatVerdictLine, warnOfBounds } from "./summary.ts"

/** An event gets a warning if it was impossible in this share of the timings. */
const warnedShare = 0.1

/**
 * The report of a check of a trace that has found no violation: which timings it has tried, and what they have lost by
 * design.
 */
export function formatTimingsReport(
  checked: CheckResult,
  timings: TimingsReport,
  request: CheckRequest,
  io: Io,
): readonly string[] {
  const isDetailed = request.verbose || request.shown.changes
  const [held, open] = [true, false].map((isHeld) =>
    listCheckedProperties(checked).flatMap(({ name, verdict }) => (isPassingVerdict(verdict) === isHeld ? name : [])),
  ) as [string[], string[]]
  const what = checked.isGoalSearch
    ? "Looked for the goal"
    : `Checked ${formatCount(held.length, "property", "properties")}`
  const sentences = [
    `${what} in ${formatCount(timings.tried, "timing")} of ${formatCount(timings.events.length, "event")}; ${formatBuild()}; ${checked.seconds.toFixed(1)} s`,
    describeComplete(timings),
    explainResult(checked),
  ]
  return [
    formatVerdictLine(checked, io),
    ...sentences.flatMap((text) => wrapText(text, io.width, "  ")),
    ...formatNoteLines(checked, io),
    ...[...warnOfEvents(timings), ...warnOfBounds(checked)].flatMap((text) =>
      wrapText(`! ${text}`, io.width, "  ", "    "),
    ),
    ...(checked.verdict === "passed" ? formatNameList("! Not checked in any timing", open, io, 3, "  ") : []),
    ...(isDetailed ? formatDetails(checked, io) : formatAllowedOutcomes(checked, "sentences", io)),
    `Run again: ${formatRerunCommand(checked, request, io.program)}`,
  ]
}

const describeComplete = ({ complete, settled }: TimingsReport): string =>
  complete === 0
    ? "In each timing, at least one event was impossible."
    : `Every event was possible in ${formatNumber(complete)} of them. In ${formatNumber(settled)} of those, the cluster settled before each event.`

function explainResult(checked: CheckResult): string {
  if (checked.verdict === "passed")
    return `Random timings are not a proof, and no other fault or order of events was tried. ${checked.scenario.system.assumes ?? ""}`
  return checked.isGoalSearch ? "No timing reached the goal. Try more --runs." : explainVerdict(checked)
}

function warnOfEvents({ tried, events }: TimingsReport): readonly string[] {
  return events.flatMap(({ impossible, ...step }, index) => {
    if (impossible === 0 || impossible < warnedShare * tried) return []
    const how = impossible === tried ? "was never possible" : `was impossible in ${formatCount(impossible, "timing")}`
    return `Event ${index + 1} ${how}, and was left out: ${formatTraceStep(step)}`
  })
}
