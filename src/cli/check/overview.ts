import type { Checked } from "../../commands/check/outcome.ts"
import { checkedProperties, goalsOf, isFine, leftOut } from "../../commands/check/results.ts"
import type { PropertyReport } from "../../engine/index.ts"
import { counted } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { coveredLines, sweepLines } from "./coverage-lines.ts"
import { noticeLines } from "./defect-lines.ts"
import { propertyLines } from "./details.ts"
import { type Detail, minorLinesMax, nameLines } from "./name-lines.ts"

/** The middle of an undecided or unreached report. With its head and its end, it fits on one screen. */
export function overviewLines(checked: Checked, detail: Detail, io: Io): readonly string[] {
  const unjudged = leftOut(checked).filter(({ kind }) => kind !== "sometimes")
  return [
    "",
    ...(checked.isGoalSearch ? [] : judgedLines(checked, io)),
    ...nameLines("Not guaranteed in this scenario", namesOf(unjudged), io, minorLinesMax[detail]),
    ...coveredLines(checked.report, io),
    ...sweepLines(checked.searched?.report, false, io),
    ...noticeLines(checked, detail, io),
  ]
}

const namesOf = (named: readonly { readonly name: string }[]): readonly string[] => named.map(({ name }) => name)

/** Up to this many goals that the runs have missed are explained. */
const explainedMax = 3

/** The number of properties that held and of goals that were reached, and the names of the others. */
function judgedLines(checked: Checked, io: Io): readonly string[] {
  const properties = checkedProperties(checked)
  const goals = goalsOf(checked)
  const open = properties.filter(({ verdict }) => !isFine(verdict))
  const missed = goals.filter(({ verdict }) => !isFine(verdict))
  const tallies = [
    ...tally(properties, ["property", "properties"], checked.met?.length ? "held apart from known bugs" : "held"),
    ...tally(goals, ["goal", "goals"], "reached"),
  ]
  const isExplained = checked.verdict === "unreached" && missed.length <= explainedMax
  return [
    `Checked: ${tallies.join(", ") || "nothing"}`,
    ...(isExplained ? propertyLines(missed, checked, io) : nameLines("Not reached", namesOf(missed), io, 3)),
    ...(open.length === properties.length ? [] : nameLines("Not fully checked", namesOf(open), io, 2)),
  ]
}

function tally(reports: readonly PropertyReport[], nouns: readonly [string, string], verb: string): readonly string[] {
  const fine = reports.filter(({ verdict }) => isFine(verdict)).length
  if (reports.length === 0) return []
  return [`${fine < reports.length ? `${fine} of ` : ""}${counted(reports.length, ...nouns)} ${verb}`]
}
