// The lines of a report about expected failures: known bugs, the faults under the scenario's `allowedLosses`, and
// notices.
import type { CheckResult } from "../../commands/check/outcome.ts"
import { isNotice } from "../../engine/index.ts"
import { isNarrow, isUnbudgeted } from "../../formats/spec/allowed-losses.ts"
import type { Judged } from "../../report/report.ts"
import { describeRemedies } from "../../report/text.ts"
import { budgetsIn } from "../../search/clusters/build.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { formatNameList, minorLinesMax, type ReportDetail } from "./name-lines.ts"
import { formatFileCommand } from "./rerun-command.ts"

/** The cause of a violation, what helps, and how to accept it. The files of a cluster have no key for that. */
export function describeRemediesOf({ scenario }: CheckResult, { accept, ...finding }: Judged): readonly string[] {
  const { cause } = finding
  if (accept === undefined || cause.kind === "within-guarantee") return describeRemedies(finding)
  const flag = `--accept ${cause.kind === "known-bug" ? cause.id : cause.loss}`
  return describeRemedies({ ...finding, accept: scenario.source?.arguments === undefined ? accept : flag })
}

/** The line that accepts a violation is not wrapped, so that it can be copied. */
export const formatRemedies = (checked: CheckResult, finding: Judged, io: Io): readonly string[] =>
  describeRemediesOf(checked, finding).flatMap((text) =>
    text.startsWith("To accept") ? `  ${text}` : wrapText(text, io.width, "  ", "    "),
  )

/** The known bugs that a check has hit, each with its trace. `files` are the saved traces. */
export function formatKnownBugs(
  checked: CheckResult,
  files: readonly string[],
  detail: ReportDetail,
  io: Io,
): readonly string[] {
  const { scenario, met, verdict, tolerated } = checked
  if (met === undefined || scenario.knownBugs.length === 0) return []
  const { strong, bad } = createStyles(io)
  const ids = met.map(({ id }) => id)
  if (verdict === "violated" && files.length === 0) {
    const others = tolerated.flatMap(({ cause }) => (cause.kind === "known-bug" ? cause.id : []))
    return formatNameList("Known bugs that were hit, and do not fail the check", others, io, undefined, "  ")
  }
  const width = Math.max(...ids.map((id) => id.length))
  const rows = met.map(({ id, violation: { property, length } }, index) => {
    const trace =
      files[index] === undefined ? "" : `: ${formatFileCommand(checked, io.program, "replay", files[index])}`
    return `  ${bad("!")} ${id.padEnd(width)}  violates ${property} in ${formatCount(length, "step")}${trace}`
  })
  const more = files.length === 0 ? ` (${io.program} bugs ID explains one)` : ""
  const notHit = scenario.knownBugs.filter(({ id }) => !ids.includes(id)).map(({ id }) => id)
  const title = `Known bugs, hit and then fixed in the model${more}`
  const isBrief = rows.length === 0 || (detail === "names" && files.length === 0)
  return [
    ...(isBrief ? formatNameList(title, ids, io) : [...wrapText(title, io.width).map(strong), ...rows]),
    ...(detail === "full" ? formatNameList("Known bugs not hit in this check", notHit, io, minorLinesMax[detail]) : []),
  ]
}

/**
 * The faults of a scenario after which some properties are not checked, each with those properties. A fault is named by
 * its budget. `isUnbudgeted` keys stand for events without one, such as automatic unclean elections.
 */
export const allowedLossesOf = ({ scenario: { allowedLosses, config } }: CheckResult) =>
  Object.entries(allowedLosses).filter(([budget]) => budget in budgetsIn(config) || isUnbudgeted(budget))

const skipTitle = "Some properties are not checked after these faults"
const narrowTitle = "Losses from these causes are not violations"

/**
 * The faults with an exemption, in two lists. A narrow exemption tolerates only what that fault has cost. Any other
 * skips whole properties for the rest of the run.
 */
export function listAllowedLosses(
  checked: CheckResult,
): readonly (readonly [title: string, budgets: readonly string[]])[] {
  const budgetsWith = (isWanted: boolean): readonly string[] =>
    allowedLossesOf(checked).flatMap(([budget, entries]) => (isNarrow(entries) === isWanted ? budget : []))
  return [
    [narrowTitle, budgetsWith(true)],
    [skipTitle, budgetsWith(false)],
  ]
}

export function formatAllowedLossLines(checked: CheckResult, detail: ReportDetail, io: Io): readonly string[] {
  if (checked.isGoalSearch) return []
  return listAllowedLosses(checked).flatMap(([title, budgets]) => {
    if (detail !== "full" || title !== skipTitle || budgets.length === 0) return formatNameList(title, budgets, io)
    const lines = budgets.flatMap((budget) =>
      wrapText(`${budget}: ${checked.scenario.allowedLosses[budget]?.join(", ")}`, io.width, "  ", "    "),
    )
    return [`${title}, which can violate them by design`, ...lines]
  })
}

/** Losses that no property forbids: a sentence for each that happened, and the names of those that were not seen. */
export function formatAllowedOutcomes(
  { properties, report }: CheckResult,
  detail: ReportDetail,
  io: Io,
): readonly string[] {
  const { strong, bad } = createStyles(io)
  const notices = properties
    .filter(isNotice)
    .map((one) => ({ ...one, seen: report.properties.find(({ name }) => name === one.name) }))
  const happened = notices.flatMap(({ name, says, seen }) => {
    if (seen === undefined) return []
    const often = seen.runs === undefined ? "" : ` (in ${formatCount(seen.runs, "run")})`
    const [first = "", ...rest] = wrapText(`${says}${often}. To see how, add --goal ${name}`, io.width, "    ")
    return [`  ${bad("!")} ${first.trimStart()}`, ...rest]
  })
  const namesOf = (isSeen: boolean) =>
    notices.filter(({ seen }) => (seen !== undefined) === isSeen).map(({ name }) => name)
  const title = "Losses or anomalies that occurred by design"
  return [
    ...(detail === "names" || happened.length === 0
      ? formatNameList(`${title} (--goal shows how)`, namesOf(true), io)
      : [strong(title), ...happened]),
    ...formatNameList(
      "Losses or anomalies that are possible by design, but did not occur",
      namesOf(false),
      io,
      minorLinesMax[detail],
    ),
  ]
}
