import type { CheckResult } from "../../commands/check/outcome.ts"
import {
  goalsOf,
  isPassingVerdict,
  listCheckedProperties,
  listSkippedProperties,
} from "../../commands/check/results.ts"
import type { PropertyReport } from "../../engine/index.ts"
import { formatCount } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { formatCoverage, formatSweepLines } from "./coverage-lines.ts"
import { formatProperties } from "./details.ts"
import { formatAllowedOutcomes } from "./known-bug-lines.ts"
import { formatNameList, minorLinesMax, type ReportDetail } from "./name-lines.ts"

/** The middle of an undecided or unreached report. With its head and its end, it fits on one screen. */
export function formatOverviewLines(checked: CheckResult, detail: ReportDetail, io: Io): readonly string[] {
  const unchecked = listSkippedProperties(checked).filter(({ kind }) => kind !== "sometimes")
  return [
    "",
    ...(checked.isGoalSearch ? [] : formatCheckedCounts(checked, io)),
    ...formatNameList("Not guaranteed in this scenario", namesOf(unchecked), io, minorLinesMax[detail]),
    ...formatCoverage(checked.report, io),
    ...formatSweepLines(checked.searched?.report, false, io),
    ...formatAllowedOutcomes(checked, detail, io),
  ]
}

const namesOf = (named: readonly { readonly name: string }[]): readonly string[] => named.map(({ name }) => name)

/** Up to this many goals that the runs have missed are explained. */
const explainedMax = 3

/** The number of properties that held and of goals that were reached, and the names of the others. */
function formatCheckedCounts(checked: CheckResult, io: Io): readonly string[] {
  const properties = listCheckedProperties(checked)
  const goals = goalsOf(checked)
  const open = properties.filter(({ verdict }) => !isPassingVerdict(verdict))
  const missed = goals.filter(({ verdict }) => !isPassingVerdict(verdict))
  const tallies = [
    ...tally(properties, ["property", "properties"], checked.met?.length ? "held apart from known bugs" : "held"),
    ...tally(goals, ["goal", "goals"], "reached"),
  ]
  const isExplained = checked.verdict === "unreached" && missed.length <= explainedMax
  return [
    `Checked: ${tallies.join(", ") || "nothing"}`,
    ...(isExplained ? formatProperties(missed, checked, io) : formatNameList("Not reached", namesOf(missed), io, 3)),
    ...(open.length === properties.length ? [] : formatNameList("Not fully checked", namesOf(open), io, 2)),
  ]
}

function tally(reports: readonly PropertyReport[], nouns: readonly [string, string], verb: string): readonly string[] {
  const fine = reports.filter(({ verdict }) => isPassingVerdict(verdict)).length
  if (reports.length === 0) return []
  return [`${fine < reports.length ? `${fine} of ` : ""}${formatCount(reports.length, ...nouns)} ${verb}`]
}
