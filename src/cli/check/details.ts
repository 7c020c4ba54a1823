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
import { type Io, type Paint, paintFor } from "../io.ts"
import { fullCoverageLines, sweepLines } from "./coverage-lines.ts"
import { noticeLines } from "./defect-lines.ts"

/** What `--verbose` prints: every property and goal with its result, and all that was covered. */
export function detailLines(checked: CheckResult, io: Io): readonly string[] {
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ["", paintFor(io).strong(title), ...lines]
  const needLines = listSkippedProperties(checked).flatMap(({ name }) => {
    const need = checked.scenario.system.needOf?.(name)
    return wrapText(need === undefined ? name : `${name} needs ${need}`, io.width, "  - ", "    ")
  })
  return [
    ...section("Properties", checked.isGoalSearch ? [] : propertyLines(listCheckedProperties(checked), checked, io)),
    ...section(
      "Goals: situations that runs must reach, or a pass means little",
      propertyLines(goalsOf(checked), checked, io),
    ),
    ...section("Not checked in this scenario; --property and --goal accept them", needLines),
    "",
    ...noticeLines(checked, "full", io),
    ...fullCoverageLines(checked.report, io),
    ...sweepLines(checked.searched?.report, true, io),
  ]
}

/** A list of properties or goals, each with its sentence and its result. */
export function propertyLines(reports: readonly PropertyReport[], checked: CheckResult, io: Io): readonly string[] {
  const paint = paintFor(io)
  return reports.flatMap((report) => {
    const says = checked.properties.find(({ name }) => name === report.name)?.says ?? ""
    const defects = checked.met?.filter(({ violation }) => violation.property === report.name).map(({ id }) => id) ?? []
    const except = defects.length === 0 ? "" : ` (violated by ${defects.join(", ")})`
    const mark =
      defects.length > 0 && isPassingVerdict(report.verdict) ? paint.bad("!") : markOf(report, checked, paint)
    const [first = "", ...rest] = wrapText(`${report.name}: ${says}${outcome(report)}${except}`, io.width - 2, "    ")
    const where =
      report.where === undefined
        ? []
        : wrapText(`where: ${formatWhere(report.where, { isWhole: true })}`, io.width, "    ", "      ")
    return [`  ${mark} ${first.trimStart()}`, ...rest, ...where]
  })
}

function markOf({ verdict }: PropertyReport, checked: CheckResult, paint: Paint): string {
  if (verdict === "unreached" && isPassingVerdict(checked.verdict)) return "-"
  if (isPassingVerdict(verdict)) return paint.good("✓")
  return verdict === "not-judged" || verdict === "undecided" ? "?" : paint.bad("✗")
}

function outcome({ kind, verdict, runs }: PropertyReport): string {
  if (kind === "sometimes")
    return verdict === "reached" && runs !== undefined ? ` (in ${formatCount(runs, "run")})` : ` (${verdict})`
  if (verdict === "violated" || verdict === "undecided") return ` (${verdict})`
  if (verdict === "not-judged") return " (not checked)"
  return kind === "afterHealing" && runs !== undefined ? ` (checked in ${formatCount(runs, "run")})` : ""
}
