import { dirname } from "node:path"
import type { CheckResult } from "../../commands/check/outcome.ts"
import { goalsOf, isPassingVerdict, listCheckedProperties } from "../../commands/check/results.ts"
import { isNotice, type PropertyReport } from "../../engine/index.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { unmodelledIn } from "../print/backing.ts"
import { fewStatesWarnings } from "./coverage-lines.ts"
import { allowedLossesOf } from "./defect-lines.ts"
import { shortMeaningOf } from "./meaning.ts"
import { nameLines } from "./name-lines.ts"
import { boundWarnings, knownLines, noteLines, savedLines, verdictLine } from "./summary.ts"

const linesMax = 10

/** Lines for the list of known bugs and for each list in a warning. The first layout that fits is used. */
const layouts = [
  { bugs: 4, warning: 3 },
  { bugs: 3, warning: 2 },
  { bugs: 2, warning: 2 },
  { bugs: 2, warning: 1 },
  { bugs: 1, warning: 1 },
] as const

/**
 * The short report of a passing check, followed by the lines of `ending`. Lists of names are shortened until it fits ten
 * terminal rows. No warning is ever dropped: if there are too many, they share one long line.
 */
export function passLines(
  checked: CheckResult,
  [defectFile]: readonly string[],
  ending: readonly string[],
  io: Io,
): readonly string[] {
  const bugs = checked.met?.map(({ id }) => id) ?? []
  const notes = noteLines(checked, io)
  const lists = warningLists(checked)
  const bugLines = (most: number): readonly string[] => [
    ...nameLines("Bugs of the modelled release (see bugs ID; --strict fails)", bugs, io, most, "  "),
    ...(defectFile === undefined ? [] : [`  Their traces: ${dirname(dirname(defectFile))}`]),
  ]
  const linesIn = (layout: { readonly bugs: number; readonly warning: number }): readonly string[] => [
    ...wrapText(searchedText(checked), io.width, "  "),
    ...wrapText(shortMeaningOf(checked), io.width, "  "),
    ...notes,
    ...bugLines(layout.bugs),
    ...lists.flatMap(([title, names]) => nameLines(`! ${title}`, names, io, layout.warning, "  ")),
    ...[...fewStatesWarnings(checked), ...boundWarnings(checked)].flatMap((text) =>
      wrapText(`! ${text}`, io.width, "  ", "    "),
    ),
    ...knownLines(checked),
    ...savedLines(checked, io),
    ...ending,
  ]
  const uncoloured = verdictLine(checked, { hasColour: false })
  const fits = (lines: readonly string[]): boolean =>
    [uncoloured, ...lines].reduce((rows, line) => rows + Math.ceil(line.length / io.width), 0) <= linesMax
  return [
    verdictLine(checked, io),
    ...(layouts.map(linesIn).find(fits) ?? [...unwrappedLines(checked, lists, bugLines(1), io), ...ending]),
  ]
}

/** Joins the notes, and the warnings, into one line each, which the terminal wraps. */
function unwrappedLines(
  checked: CheckResult,
  lists: readonly WarningList[],
  ofBugs: readonly string[],
  io: Io,
): readonly string[] {
  const wide = { ...io, width: Number.POSITIVE_INFINITY }
  const notes = [...noteLines(checked, wide), ...knownLines(checked), ...savedLines(checked, wide)]
  const warnings = [
    ...lists.flatMap(([title, names]) => (names.length > 0 ? [`${title}: ${joinTruncated(names, 2)}`] : [])),
    ...fewStatesWarnings(checked),
    ...boundWarnings(checked),
  ]
  const sentences = (texts: readonly string[]): string =>
    texts.map((text) => text.trim().replace(/\.?$/, ".")).join(" ")
  return [
    `  ${sentences([searchedText(checked), shortMeaningOf(checked), ...notes])}`,
    ...ofBugs,
    ...(warnings.length > 0 ? [`  ! ${sentences(warnings)}`] : []),
  ]
}

function searchedText(checked: CheckResult): string {
  const { report, seconds } = checked
  const held = listCheckedProperties(checked).filter(({ verdict }) => isPassingVerdict(verdict)).length
  const search = report.engine === "random" ? formatCount(report.runs, "random run") : "an exhaustive search"
  const { replayed = 0 } = checked.searched?.report.storedTraces ?? {}
  const traces = replayed === 0 ? "" : `, ${formatCount(replayed, "trace")}`
  return `Checked ${formatCount(held, "property", "properties")} in ${search}${traces}, ${formatCount(report.states.distinct, "state")}; ${seconds.toFixed(1)} s`
}

type WarningList = readonly [title: string, names: readonly string[]]

/** The reasons why a pass says less than it seems to. A list without names is not printed. */
function warningLists(checked: CheckResult): readonly WarningList[] {
  const { rules = [], budgets = [] } = checked.unused ?? {}
  const open = (reports: readonly PropertyReport[]): readonly string[] =>
    reports.filter(({ verdict }) => !isPassingVerdict(verdict)).map(({ name }) => name)
  return [
    allowedOutcomes(checked),
    ["Runs with these faults skip some properties", allowedLossesOf(checked).map(([budget]) => budget)],
    ["Bugs of this release that are not modelled", unmodelledIn(checked.scenario)],
    ["Not fully checked", open(listCheckedProperties(checked))],
    ["Cannot happen in this scenario", open(goalsOf(checked))],
    ["No effect seen", [...rules, ...budgets.map((name) => `budgets.${name}`)]],
  ]
}

function allowedOutcomes({ properties, report }: CheckResult): WarningList {
  const allowed = properties.filter(isNotice).map(({ name }) => name)
  const seen = allowed.filter((name) => report.properties.some((one) => one.name === name))
  const title = "Losses or anomalies that occur by design"
  return seen.length === 0
    ? [`${title}, not seen in this check`, allowed]
    : [`${title}; ${seen.length} of ${formatCount(allowed.length, "type")} seen`, seen]
}
