import type { BugExplanation } from "../../commands/bugs/explain-violation.ts"
import { shortLength } from "../../commands/check/mixed/shrink-long.ts"
import type { CheckResult } from "../../commands/check/outcome.ts"
import { violationsOf } from "../../commands/check/outcome.ts"
import { isPassingVerdict } from "../../commands/check/results.ts"
import type { Violation } from "../../engine/index.ts"
import { toCatalogueBug } from "../../formats/spec/defects.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"
import { unmodelledIn } from "../print/backing.ts"
import { releasesText } from "../print/defect-text.ts"
import { type Shown, traceLines } from "../print/violation-lines.ts"
import { againCommand, commandOnFiles, continueCommand, type Repeated, searchCommand } from "./command-again.ts"
import { unusedLines } from "./coverage-lines.ts"
import { allowedLossLines, defectLines } from "./defect-lines.ts"
import { detailLines } from "./details.ts"
import { meaningOf } from "./meaning.ts"
import { causeNotes } from "./module-lines.ts"
import { type Detail, nameLines } from "./name-lines.ts"
import { overviewLines } from "./overview.ts"
import { passLines } from "./pass-lines.ts"
import type { CheckRequest } from "./run-options.ts"
import type { SavedTraces } from "./save-traces.ts"
import { boundLines, canContinue, headLines, knownLines, otherProperties, savedLines, sizeLines } from "./summary.ts"

/** The report of a check: each counterexample, or what was covered, and the next commands. */
export function checkLines(
  checked: CheckResult,
  saved: SavedTraces,
  explained: Explained,
  request: Printed,
  io: Io,
): readonly string[] {
  const linesIn = (detail: Detail): readonly string[] =>
    reportLines(checked, saved, explained, { ...request, detail }, io)
  if (request.verbose || request.shown.changes) return linesIn("full")
  if (isPassingVerdict(checked.verdict) && !checked.isGoalSearch)
    return passLines(checked, saved.defectFiles, passEnding(checked, request, io), io)
  const lines = linesIn("sentences")
  if (lines.length <= screenLines || checked.report.violation !== undefined) return lines
  const brief = linesIn("names")
  return brief.length <= screenLines ? brief : brief.filter((line) => line !== "")
}

const screenLines = 24

type Explained = readonly (readonly BugExplanation[])[]
type Printed = Repeated & Pick<CheckRequest, "shown" | "verbose" | "scenarios" | "reports">

function reportLines(
  checked: CheckResult,
  { traceFiles, defectFiles }: SavedTraces,
  explained: Explained,
  { detail, ...request }: Printed & { readonly detail: Detail },
  io: Io,
): readonly string[] {
  const violations = violationsOf(checked.report)
  const isViolated = violations.length > 0
  const isDetailed = detail === "full"
  return [
    ...headLines(checked, io),
    ...shardLines(request, io),
    ...(isViolated ? [] : sizeLines(checked, io)),
    ...unusedLines(checked, checked.unused, io),
    ...violations.flatMap((violation, index) => [
      "",
      ...violationLines(checked, violation, request.shown, io),
      ...causeNotes(checked, violation).flatMap((note) => wrapText(note, io.width, "  ")),
      ...explanationLines(explained[index] ?? [], io),
    ]),
    ...(isViolated ? ["", ...otherProperties(checked), ...sizeLines(checked, io)] : []),
    ...(isDetailed ? detailLines(checked, io) : []),
    ...(isDetailed || isViolated ? [] : overviewLines(checked, detail, io)),
    ...(isViolated ? [] : allowedLossLines(checked, detail, io)),
    ...(isDetailed
      ? nameLines("Bugs of this release that are not modelled", unmodelledIn(checked.scenario), io, screenLines)
      : []),
    ...defectLines(checked, defectFiles, detail, io),
    ...knownLines(checked),
    ...boundLines(checked, io),
    ...savedLines(checked, io),
    "",
    ...(isViolated ? [] : wrapText(meaningOf(checked), io.width)),
    ...traceFiles.map((file) => `Replay:    ${commandOnFiles(checked, io.program, "replay", file)}`),
    ...(isViolated ? moreLines(request.shown, traceFiles, io) : []),
    ...(isViolated || isDetailed ? [] : ["See more:  --verbose (each property and goal, and the coverage)"]),
    `Run again: ${againCommand(checked, request, io.program)}`,
    ...deeperLines(checked, request, io),
  ]
}

/** The end of a short report. Its commands name the scenario as the user did, which is shorter than its path. */
function passEnding(checked: CheckResult, request: Printed, io: Io): readonly string[] {
  const [file = checked.scenario.file] = request.scenarios
  const named = { ...checked, scenario: { ...checked.scenario, file } }
  const details = (command: string): string => `Details: ${command} --verbose`
  const line = details(
    request.reports
      ? commandOnFiles(checked, io.program, "merge", ...request.reports)
      : againCommand(named, request, io.program),
  )
  return [
    ...shardLines(request, io),
    request.reports && line.length > io.width ? details(`${io.program} merge REPORT…`) : line,
    ...deeperLines(named, request, io),
  ]
}

/** The commands that search further. */
function deeperLines(checked: CheckResult, request: Repeated, io: Io): readonly string[] {
  return [
    ...(isSearchable(checked) ? [`Prove it:  ${searchCommand(checked, request, io.program)}`] : []),
    ...(canContinue(checked)
      ? [`Continue:  ${continueCommand(checked, checked.checkpoint.file, request, io.program)}`]
      : []),
  ]
}

function shardLines({ shard }: Repeated, io: Io): readonly string[] {
  if (shard === undefined) return []
  const text = `Shard ${shard.index}/${shard.count} only. For the full verdict, merge the --json of all shards.`
  return wrapText(text, io.width, "  ")
}

function violationLines(
  { scenario: { model }, properties, verdict }: CheckResult,
  violation: Violation,
  shown: Shown,
  io: Io,
): readonly string[] {
  const says = properties.find(({ name }) => name === violation.property)?.says
  const isBroken = verdict !== "reached"
  return [
    ...wrapText(says ?? violation.property, io.width).map(paintFor(io).strong),
    ...traceLines({ ...violation, model, isBroken }, shown, io),
    ...wrapText(
      `${isBroken ? "Violated" : "Reached"}: ${violation.property}, ${lengthText(violation)}`,
      io.width,
      "  ",
      "    ",
    ),
  ]
}

/** The known bugs behind a violation: the first two in a sentence each, and the IDs of the others. */
function explanationLines(explained: readonly BugExplanation[], io: Io): readonly string[] {
  const more = explained.slice(2).map(({ bug }) => bug.id)
  return [
    ...explained
      .slice(0, 2)
      .flatMap(({ bug, without }) =>
        wrapText(
          `Known bug: ${bug.id}. ${bug.says} With ${without.join(" and ")} the same steps do no harm. ${releasesText(toCatalogueBug(bug))}`,
          io.width,
          "  ",
          "    ",
        ),
      ),
    ...(more.length === 0
      ? []
      : wrapText(`Known bugs that explain it too: ${more.join(", ")}`, io.width, "  ", "    ")),
  ]
}

/** How many steps violate the property, and whether fewer can. */
export function lengthText({ length, shortest, shrunkFrom, shrinkingStopped, searchedTo = 0 }: Violation): string {
  const early = shrinkingStopped === true ? ", until the run was stopped" : ""
  const shrunk = shrunkFrom === undefined ? "" : ` (shrunk from ${shrunkFrom}${early})`
  let shorter = "A shorter trace may exist."
  if (shortest === true) shorter = "No shorter trace exists."
  else if (searchedTo > 0) shorter = `No trace of up to ${formatCount(searchedTo, "step")} exists.`
  const isLong = shortest !== true && shrunkFrom !== undefined && length > shortLength
  const limited = isLong ? " A limit ended the shrinking; replay --shrink continues on the saved trace." : ""
  return `in ${formatCount(length, "step")}${shrunk}. ${shorter}${limited}`
}

/** Flags that show more of a trace, without those that were given. */
function moreLines({ steps, changes }: Shown, traceFiles: readonly string[], io: Io): readonly string[] {
  const flags = [
    ...(steps || changes ? [] : ["--steps (every step by name)"]),
    ...(changes ? [] : ["--changes (the state changes of each step)"]),
    ...(traceFiles.length > 0 ? [] : ["--trace-dir DIR (save it for replay)"]),
  ]
  return flags.length === 0 ? [] : wrapText(`See more: ${flags.join(", ")}`, io.width, "", "  ")
}

/** If a smaller share of the steps finds a new state, the state space is probably small enough to visit in full. */
const newStateShareMax = 0.8

/** Whether to suggest an exhaustive search after random runs have passed. */
const isSearchable = ({ verdict, report, scenario }: CheckResult): boolean =>
  verdict === "passed" &&
  scenario.variations.length === 0 &&
  report.engine === "random" &&
  report.states.distinct < newStateShareMax * report.steps
