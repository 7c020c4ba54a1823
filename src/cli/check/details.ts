import type { Checked } from "../../commands/check/outcome.ts"
import { checkedProperties, goalsOf, isFine, leftOut } from "../../commands/check/results.ts"
import type { PropertyReport } from "../../engine/index.ts"
import { whereText } from "../../formats/trace/where.ts"
import { counted, wrapped } from "../../support/text.ts"
import { type Io, type Paint, paintFor } from "../io.ts"
import { fullCoverageLines, sweepLines } from "./coverage-lines.ts"
import { noticeLines } from "./defect-lines.ts"

/** What `--verbose` prints: every property and goal with its result, and all that was covered. */
export function detailLines(checked: Checked, io: Io): readonly string[] {
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ["", paintFor(io).strong(title), ...lines]
  const needLines = leftOut(checked).flatMap(({ name }) => {
    const need = checked.scenario.system.needOf?.(name)
    return wrapped(need === undefined ? name : `${name} needs ${need}`, io.width, "  - ", "    ")
  })
  return [
    ...section("Properties", checked.isGoalSearch ? [] : propertyLines(checkedProperties(checked), checked, io)),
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
export function propertyLines(reports: readonly PropertyReport[], checked: Checked, io: Io): readonly string[] {
  const paint = paintFor(io)
  return reports.flatMap((report) => {
    const says = checked.properties.find(({ name }) => name === report.name)?.says ?? ""
    const defects = checked.met?.filter(({ violation }) => violation.property === report.name).map(({ id }) => id) ?? []
    const except = defects.length === 0 ? "" : ` (violated by ${defects.join(", ")})`
    const mark = defects.length > 0 && isFine(report.verdict) ? paint.bad("!") : markOf(report, checked, paint)
    const [first = "", ...rest] = wrapped(`${report.name}: ${says}${outcome(report)}${except}`, io.width - 2, "    ")
    const where =
      report.where === undefined
        ? []
        : wrapped(`where: ${whereText(report.where, { isWhole: true })}`, io.width, "    ", "      ")
    return [`  ${mark} ${first.trimStart()}`, ...rest, ...where]
  })
}

function markOf({ verdict }: PropertyReport, checked: Checked, paint: Paint): string {
  if (verdict === "unreached" && isFine(checked.verdict)) return "-"
  if (isFine(verdict)) return paint.good("✓")
  return verdict === "not-judged" || verdict === "undecided" ? "?" : paint.bad("✗")
}

function outcome({ kind, verdict, runs }: PropertyReport): string {
  if (kind === "sometimes")
    return verdict === "reached" && runs !== undefined ? ` (in ${counted(runs, "run")})` : ` (${verdict})`
  if (verdict === "violated" || verdict === "undecided") return ` (${verdict})`
  if (verdict === "not-judged") return " (not checked)"
  return kind === "afterHealing" && runs !== undefined ? ` (checked in ${counted(runs, "run")})` : ""
}
