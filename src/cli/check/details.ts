import type { CheckResult } from "../../commands/check/outcome.ts"
import {
  goalsOf,
  isPassingVerdict,
  listCheckedProperties,
  listSkippedProperties,
} from "../../commands/check/results.ts"
import type { PropertyReport } from "../../engine/index.ts"
import { formatWhere } from "../../formats/trace/where.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { createStyles, type Io, type TextStyles } from "../io.ts"
import { formatFullCoverageLines, formatSweepLines } from "./coverage-lines.ts"
import { formatAllowedOutcomes } from "./known-bug-lines.ts"

/** What `--verbose` prints: every property and goal with its result, and all that was covered. */
export function formatDetails(checked: CheckResult, io: Io): readonly string[] {
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ["", createStyles(io).strong(title), ...lines]
  const preconditionLines = listSkippedProperties(checked).flatMap(({ name }) => {
    const precondition = checked.scenario.system.needOf?.(name)
    return wrapText(precondition === undefined ? name : `${name} needs ${precondition}`, io.width, "  - ", "    ")
  })
  return [
    ...section("Properties", checked.isGoalSearch ? [] : formatProperties(listCheckedProperties(checked), checked, io)),
    ...section(
      "Goals: situations that runs must reach, or a pass means little",
      formatProperties(goalsOf(checked), checked, io),
    ),
    ...section("Not checked in this scenario; --property and --goal accept them", preconditionLines),
    "",
    ...formatAllowedOutcomes(checked, "full", io),
    ...formatFullCoverageLines(checked.report, io),
    ...formatSweepLines(checked.searched?.report, true, io),
  ]
}

/** A list of properties or goals, each with its sentence and its result. */
export function formatProperties(reports: readonly PropertyReport[], checked: CheckResult, io: Io): readonly string[] {
  const paint = createStyles(io)
  return reports.flatMap((report) => {
    const says = checked.properties.find(({ name }) => name === report.name)?.says ?? ""
    const bugs = checked.met?.filter(({ violation }) => violation.property === report.name).map(({ id }) => id) ?? []
    const except = bugs.length === 0 ? "" : ` (violated by ${bugs.join(", ")})`
    const mark = bugs.length > 0 && isPassingVerdict(report.verdict) ? paint.bad("!") : markOf(report, checked, paint)
    const [first = "", ...rest] = wrapText(
      `${report.name}: ${says}${describeResult(report)}${except}`,
      io.width - 2,
      "    ",
    )
    const where =
      report.where === undefined
        ? []
        : wrapText(`where: ${formatWhere(report.where, { isWhole: true })}`, io.width, "    ", "      ")
    return [`  ${mark} ${first.trimStart()}`, ...rest, ...where]
  })
}

function markOf({ verdict }: PropertyReport, checked: CheckResult, paint: TextStyles): string {
  // A check passes with an unreached goal only if it has proved that the scenario rules that goal out.
  if (verdict === "unreached" && isPassingVerdict(checked.verdict)) return "-"
  if (isPassingVerdict(verdict)) return paint.good("✓")
  return verdict === "violated" ? paint.bad("✗") : "?"
}

function describeResult({ kind, verdict, runs }: PropertyReport): string {
  if (kind === "sometimes")
    return verdict === "reached" && runs !== undefined ? ` (in ${formatCount(runs, "run")})` : ` (${verdict})`
  if (verdict === "violated" || verdict === "undecided") return ` (${verdict})`
  if (verdict === "unreached") return " (its `whenever` is never true)"
  if (verdict === "not-judged") return " (not checked)"
  if (kind !== "afterHealing") return ""
  if (runs !== undefined) return ` (checked in ${formatCount(runs, "run")})`
  return verdict === "passed" ? " (not proved, but checked from a sample of the states)" : ""
}
