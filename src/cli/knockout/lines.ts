// Prints the result of `knockout`. Each row is one rule choice with another value. In a row, `here` is the search of
// the user's scenario, and `broken` lists the properties that the change violates, there or in the smaller scenario of
// a stored trace (`file`). `together` has the traces in which it violates one only together with other changes, and
// `why` is the documented reason why it violates none. A "gap" is a change that violates nothing without such a reason,
// or a property that no change violates.

import { findGaps } from "../../commands/knockout/gaps.ts"
import type { KnockoutResult } from "../../commands/knockout/knockout.ts"
import type { KnockoutRow, KnockoutViolation } from "../../commands/knockout/row.ts"
import { formatRuleChange } from "../../commands/knockout/rule-change.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import type { Report } from "../../report/report.ts"
import { describeCause, describeDoubts, describeRemedies, formatHeadline } from "../../report/text.ts"
import { alignColumns } from "../../support/columns.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"

/** The matrix, the meaning of its columns, which rule protects which property, and the gaps. */
export function formatKnockoutLines(
  scenario: Scenario,
  found: KnockoutResult,
  report: Report,
  io: Io,
): readonly string[] {
  const { strong } = createStyles(io)
  const { rows, properties } = found
  const names = properties
    .map(({ name }) => name)
    .filter((name) => rows.some(({ broken }) => broken.some(({ property }) => property === name)))
  const files = [
    ...new Set(
      rows.flatMap(({ broken }) => broken.flatMap(({ file, by }) => (file === null ? [] : [describePlace(file, by)]))),
    ),
  ]
  const lines = (title: string, body: readonly string[]): readonly string[] =>
    body.length === 0 ? [] : ["", strong(title), ...body]
  return [
    strong(formatHeadline(report, `${scenario.file} as it is written`)),
    ...[scenario.about, ...describeDoubts(report), "Below, each rule is changed in turn."].flatMap((text) =>
      wrapText(text, io.width, "  "),
    ),
    ...lines(
      "Violated without any change, and left out below",
      [
        ...report.violations.flatMap((one) => [`${one.says}.`, ...describeRemedies(one)]),
        ...report.tolerated.flatMap(({ says, cause }) => [`${says}.`, describeCause(cause)]),
      ].flatMap((text) => wrapText(text, io.width, "  ", "    ")),
    ),
    ...splitColumns(names, files, io).flatMap((block) => ["", ...formatMatrixLines(found, names, block, files)]),
    "",
    "  N   steps of the shortest trace found     N!  no shorter trace exists",
    "  ·   not violated                          ?   not violated so far, but time ran out",
    ...(files.length === 0 ? [] : ["  a, b, …  violated not in this scenario, but in the smaller one listed below"]),
    ...lines(
      "Smaller scenarios",
      files.map((file, index) => `  ${letter(index)}  ${file}`),
    ),
    ...lines(
      "Rules that protect each property",
      names.flatMap((name, index) => formatProtectingRules(found, name, index, io)),
    ),
    ...lines(
      "Changes that violate no property",
      rows.flatMap((row) => formatUnnoticedLines(row, io)),
    ),
    ...lines(
      "Changes that violate a property, although the rule's entry explains why they would not",
      rows.flatMap((row) =>
        row.broken.length > 0 && row.why !== null
          ? wrapText(`${formatRuleChange(row.change)}: ${row.why}`, io.width, "  ", "    ")
          : [],
      ),
    ),
    ...lines("Properties that no rule protects", formatUnprotectedLines(found, io)),
    "",
    formatSummary(found, scenario.run),
  ]
}

/** Columns that fit beside each other. */
function splitColumns(names: readonly string[], files: readonly string[], io: Io): readonly (readonly string[])[] {
  const many = Math.max(1, Math.floor((io.width - labelWidth) / cellWidth(files)))
  return Array.from({ length: Math.ceil(names.length / many) }, (_, index) =>
    names.slice(index * many, (index + 1) * many),
  )
}

const labelWidth = 24
/** Two digits, a mark, the letters of a file, and a space. */
const cellWidth = (files: readonly string[]): number => (files.length > 26 ? 6 : 5)

function formatMatrixLines(
  { rows }: KnockoutResult,
  names: readonly string[],
  block: readonly string[],
  files: readonly string[],
): readonly string[] {
  const widths = [labelWidth, ...block.map(() => cellWidth(files))]
  const line = (label: string, cells: readonly string[]): readonly string[] =>
    alignColumns([[label, ...cells]], { widths, gap: "" })
  return [
    ...line(
      "",
      block.map((name) => String(names.indexOf(name) + 1)),
    ),
    ...rows.flatMap((row, index) => {
      const { rule, value, instead } = row.change
      const isFirst = rows[index - 1]?.change.rule.id !== rule.id
      const cells = block.map((name) => formatCell(row, name, files))
      return [...(isFirst ? [`${rule.id}, here ${instead}`] : []), ...line(`  ${value}`, cells)]
    }),
  ]
}

function formatCell({ here, broken, isPossible }: KnockoutRow, name: string, files: readonly string[]): string {
  const known = broken.find(({ property }) => property === name)
  if (known === undefined && !isPossible) return ""
  if (known === undefined) return here === null || here.isCut ? "?" : "·"
  const { length, shortest, file, by } = known
  return `${length}${shortest ? "!" : ""}${file === null ? "" : letter(files.indexOf(describePlace(file, by)))}`
}

/** a, b, …, z, aa, ab, … */
const letter = (index: number): string =>
  index < 26 ? String.fromCharCode(97 + index) : `${letter(Math.floor(index / 26) - 1)}${letter(index % 26)}`

const describePlace = (file: string, by: KnockoutViolation["by"]): string =>
  by === "trace" ? file : `runs in the scenario of ${file}`

function formatProtectingRules({ rows }: KnockoutResult, name: string, index: number, io: Io): readonly string[] {
  const rules = new Set(
    rows.filter(({ broken }) => broken.some(({ property }) => property === name)).map(({ change }) => change.rule.id),
  )
  return wrapText(`${index + 1} ${name}: ${[...rules].join(", ")}`, io.width, "  ", "       ")
}

/** Why a change violates no property, or that this is a gap. */
function formatUnnoticedLines(row: KnockoutRow, io: Io): readonly string[] {
  if (row.broken.length > 0) return []
  const [first] = row.together
  const says = !row.isPossible
    ? "the scenario cannot be built with it"
    : (row.why ??
      (first === undefined ? `a gap: no property was violated by it${describeTried(row)}` : describeTogether(row)))
  return wrapText(`${formatRuleChange(row.change)}: ${says}`, io.width, "  ", "    ")
}

function describeTried({ here, small }: KnockoutRow): string {
  const parts = [
    ...(here === null ? ["this scenario was not tried"] : []),
    ...(here?.isCut === true && here.runsMax > 0
      ? [`only ${here.runs} of ${formatCount(here.runsMax, "run")} were made here`]
      : []),
    ...(here?.isCut === true && here.runsMax === 0 ? ["the search here was stopped early"] : []),
    ...(small.tried < small.of
      ? [`only ${small.tried} of ${formatCount(small.of, "smaller scenario")} were tried`]
      : []),
  ]
  return parts.length === 0 ? "" : `, but ${parts.join(", and ")}`
}

function describeTogether({ together, change }: KnockoutRow): string {
  const combinations = together.map(({ set, property, length, file }) => {
    const others = Object.entries(set)
      .filter(([id]) => id !== change.rule.id)
      .map(([id, value]) => `${id}=${value}`)
    return `${property} in ${formatCount(length, "step")} together with ${others.join(" and ")} (${file})`
  })
  return `alone it violates nothing. It violates ${combinations.join("; ")}`
}

/** The properties that no single change violates, with the rules that they rest on. */
function formatUnprotectedLines(found: KnockoutResult, io: Io): readonly string[] {
  const gaps = findGaps(found).properties
  const { rows, properties, unchanged } = found
  const isBroken = (name: string): boolean =>
    rows.some(({ broken }) => broken.some(({ property }) => property === name)) ||
    unchanged.breaks.some(({ property }) => property === name)
  return properties
    .filter(({ name }) => !isBroken(name))
    .flatMap((one) => {
      const { name, cites = [] } = one
      const both = rows.flatMap(({ together }) => together).find(({ property }) => property === name)
      const rests = cites.length === 0 ? "" : `; its rules are ${cites.join(", ")}`
      const says = gaps.includes(one)
        ? `a gap: no rule that can be changed violates it${rests}`
        : `only several changes together violate it: ${Object.entries(both?.set ?? {})
            .map(([id, value]) => `${id}=${value}`)
            .join(" and ")} (${both?.file})`
      return wrapText(`${name}: ${says}`, io.width, "  ", "    ")
    })
}

function formatSummary(found: KnockoutResult, { engine = "random" }: RunSettings): string {
  const { rows } = found
  const { changes, properties } = findGaps(found)
  const broken = rows.filter((row) => row.broken.length > 0).length
  const cut = rows.filter(({ here, isPossible }) => isPossible && (here === null || here.isCut)).length
  const what = engine === "random" ? "random runs" : "searches"
  return [
    `${broken} of ${formatCount(rows.length, "change")} violate a property. Gaps: ${formatCount(changes.length, "change")}, ${formatCount(properties.length, "property", "properties")}.`,
    ...(cut === 0 ? [] : [`The ${what} of ${cut} were stopped early; --budget gives them more time.`]),
  ].join(" ")
}
