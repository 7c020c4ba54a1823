// Formats the tables of a test's report: one row for each feature, and optionally one for each rule.

import { alignColumns, widest } from "../../../src/support/columns.ts"
import { formatNumber } from "../../../src/support/text.ts"
import type { FeatureResult, RuleResult, TestReport } from "../report.ts"
import {
  countCheckedRules,
  describeFeature,
  isAsked,
  selectShownFeatures,
  sum,
  type TestReportView,
} from "./sentences.ts"
import { type ReportStyle, wrapParagraph } from "./style.ts"

export const featureHeads = ["Feature", "Result", "Rules", "Checks"] as const

const skipped = "–"
const marks = { passed: "✓", diverges: "≠", "not offered": skipped, "not checked": "?" } as const

/** A row of the table. */
export interface FeatureRow {
  readonly feature: FeatureResult
  readonly cells: readonly [name: string, result: string, rules: string, checks: string]
  readonly remark: string
  readonly isBad: boolean
}

export function createFeatureRows(tested: TestReportView): readonly FeatureRow[] {
  const { report } = tested
  return selectShownFeatures(tested).map((feature) => {
    const { name, status, rules } = feature
    const isBad = report.violations.some((one) => one.feature === name)
    // An unchecked feature prevents a pass only if the user has asked for it. Any other is marked as skipped.
    const mark = status === "not checked" && !isAsked(tested, feature) ? skipped : marks[status]
    const checks = formatNumber(sum(rules.map((one) => one.checks)))
    return {
      feature,
      cells: [name, `${isBad ? "✗" : mark} ${status}`, `${countCheckedRules(feature)} of ${rules.length}`, checks],
      remark: describeFeature(feature, report),
      isBad,
    }
  })
}

/** A remark stands beside its row if that leaves it so many characters, and below it if not. */
const remarkRoom = 22

export function formatTable(tested: TestReportView, style: ReportStyle): readonly string[] {
  const { good, bad, faint } = style.paint
  const rows = createFeatureRows(tested)
  const cells = [featureHeads, ...rows.map((row) => row.cells)]
  const toRight = (text: string, column: 2 | 3): string => text.padStart(widest(cells.map((row) => row[column])))
  const [head = "", ...lines] = alignColumns(
    cells.map(([name, result, rules, checks]) => [`  ${name}`, result, toRight(rules, 2), toRight(checks, 3)]),
  )
  const body = rows.flatMap(({ feature, remark, isBad }, at) => {
    const paint = isBad ? bad : feature.status === "passed" ? good : String
    const isRepeated = feature.status === "not checked" && remark !== "" && remark === rows[at - 1]?.remark
    const [first = "", ...rest] = withRemark(lines[at] ?? "", isRepeated ? "for the same reason" : remark, style)
    return [first.replace(/[✓✗] \w+/, paint), ...rest]
  })
  return [faint(head), ...body]
}

function withRemark(row: string, remark: string, style: ReportStyle): readonly string[] {
  if (remark === "") return [row]
  const isBeside = style.width - row.length - 2 >= Math.min(remark.length, remarkRoom)
  if (isBeside) return wrapParagraph(remark, style, `${row}  `, " ".repeat(row.length + 2))
  return [row, ...wrapParagraph(remark, style, "      ").map(style.paint.faint)]
}

export function ruleMark({ name, checks, failures }: RuleResult, { violations }: TestReport): string {
  if (violations.some(({ property }) => property === name)) return "✗"
  if (failures > 0) return marks.diverges
  return checks > 0 ? marks.passed : skipped
}

/** Each rule, and how many responses were compared with it. */
export function formatRules(tested: TestReportView, { paint }: ReportStyle): readonly string[] {
  const rows = selectShownFeatures(tested).flatMap(({ name, rules }) => [
    ["", "", paint.strong(name)],
    ...rules.map((rule) => [
      formatNumber(rule.checks),
      rule.failures === 0 ? "" : formatNumber(rule.failures),
      `${ruleMark(rule, tested.report)} ${rule.name}`,
    ]),
  ])
  return alignColumns([["  Checks", "Wrong", "Rule"].map(paint.faint), ...rows], { right: 2 })
}
