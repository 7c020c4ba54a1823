/**
 * Lays out a timeline as a text table for the terminal: step numbers, a sentence, and columns with the state after each
 * line. Columns that never change go to the footer. If the width is too small, servers move to further tables below,
 * and the footer names the other columns that were left out.
 */
import type { Summary } from "../../engine/index.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import type { TimelineLine, TraceTimeline } from "./timeline.ts"

/** Colours for parts of a line. */
export interface Emphasis {
  readonly strong: (text: string) => string
  readonly faint: (text: string) => string
  readonly bad: (text: string) => string
}

export interface TimelineStyle {
  readonly width: number
  readonly emphasis: Emphasis
  /** Whether the property is violated; the timeline of a fixed trace has no line that violates it. */
  readonly isBroken: boolean
  /** The number of steps after which a healing that never came to rest was cut. */
  readonly unsettledAfter?: number | undefined
  /** The number of a step that loses a record. Its line gets a mark, unless the property is violated. */
  readonly stepOfLoss?: number | undefined
  /** Ends the footer. */
  readonly legend?: string | undefined
}

/** The least width of the text. Columns that leave it less are left out, the last ones first. */
const textWidthMin = 30
/** A timeline with many words gets up to this width before any column does, to keep its text near `linesWanted` lines. */
const textWidthPreferred = 48
const linesWanted = 18
/** The greatest width of the text, so that the columns stay near it. */
const textWidthMax = 60
/** Lines of healing that are shown: the first and the last ones. */
const healingLinesMax = 16
/** The columns that the footer names. Each partition has up to five. */
const footerItemsMax = 16

/** `✗` violates the property, and `!` loses a record. */
type Mark = "✗" | "!" | ""

/** A heading that stands for no step has no state of its own. */
const hasState = ({ first, last }: TimelineLine): boolean => first <= last

/** A trace as a table: what happens, and a column for each part of the summary. */
export function formatTimeline(timeline: TraceTimeline, style: TimelineStyle): readonly string[] {
  const healing = elideMiddle(timeline.healing)
  const { later = [] } = timeline
  const lines = [...timeline.steps, ...healing, ...timeline.loop, ...later]
  const summaries = [...timeline.steps, ...timeline.healing, ...timeline.loop, ...later]
    .filter(hasState)
    .map(({ summary }) => summary)
  const rows = [timeline.start, ...summaries, timeline.end]
  const { shown, constant } = selectColumns(rows, timeline.subjects)
  const table = layout(lines.filter(hasState), rows, shown, style)
  const omitted = shown.filter((name) => !table.columns.includes(name))
  const hidden = joinTruncated(
    omitted.filter((name) => !isServer(name)),
    footerItemsMax,
  )
  const hasLoop = timeline.loop.length > 0
  // No single step violates a liveness property. Its mark goes on the end of the loop, or on a closing line.
  const isLiveness = timeline.isHealed || hasLoop || (timeline.isEndlessWait === true && style.isBroken)
  const { stepOfLoss = Number.POSITIVE_INFINITY } = style.isBroken ? {} : style
  const losing = lines.find((line) => hasState(line) && line.last >= stepOfLoss)
  const legend = `${losing ? "! marks the loss. " : ""}${style.legend ?? ""}`.trim()
  const footer = [constant && `Unchanged: ${constant}`, hidden && `Columns left out: ${hidden}`, legend]
    .filter(Boolean)
    .join(". ")
  const part = (some: readonly TimelineLine[], isBreaking: boolean): readonly string[] =>
    some.flatMap((line, index) =>
      table.line(line, isBreaking && index === some.length - 1 ? "✗" : line === losing ? "!" : ""),
    )
  const isBrokenAtStart = style.isBroken && timeline.steps.length === 0 && !isLiveness
  return [
    ...table.head,
    ...(table.head.length > 0 || isBrokenAtStart
      ? table.row("", "at the start", timeline.start, isBrokenAtStart ? "✗" : "")
      : []),
    ...part(timeline.steps, style.isBroken && !isLiveness),
    ...(isLiveness && !timeline.isEndlessWait ? ["  Faults stop here. The system continues on its own:"] : []),
    ...part(healing, false),
    ...(hasLoop ? ["  These steps repeat forever:", ...part(timeline.loop, style.isBroken)] : []),
    ...(isLiveness && !hasLoop ? table.row("", describeEnding(style), timeline.end, style.isBroken ? "✗" : "") : []),
    ...part(later, false),
    ...formatOtherServers(timeline, lines.filter(hasState), rows, omitted.filter(isServer), style),
    ...(footer === "" ? [] : wrapText(footer, style.width, "  ").map(style.emphasis.faint)),
  ]
}

/** Whether a column is that of a server, such as `controller 5`. */
const isServer = (column: string): boolean => /^(broker|controller|server|ZooKeeper) \d+$/.test(column)

/** Further tables with the servers that did not fit beside the text. They have a row for each step that changes one. */
function formatOtherServers(
  { start }: TraceTimeline,
  lines: readonly TimelineLine[],
  rows: readonly Summary[],
  servers: readonly string[],
  { width, emphasis }: TimelineStyle,
): readonly string[] {
  const labelled = [
    { label: "at the start", summary: start },
    ...lines.filter(({ says }) => says !== "…").map(({ last, summary }) => ({ label: `after ${last}`, summary })),
  ]
  const labelWidth = "  at the start  ".length
  const groups: string[][] = []
  for (const server of servers) {
    const group = groups.at(-1)
    const needed = [...(group ?? []), server].reduce((sum, name) => sum + measureColumn(rows, name), labelWidth)
    if (group === undefined || needed > width) groups.push([server])
    else group.push(server)
  }
  return groups.flatMap((group) => {
    const cells = (summary: Summary): string =>
      group.map((name) => (summary[name] ?? "").padEnd(measureColumn(rows, name))).join("")
    const row = (label: string, summary: Summary): string =>
      `${`  ${label}`.padEnd(labelWidth)}${cells(summary)}`.trimEnd()
    const changed = labelled.filter(
      ({ summary }, index) => index === 0 || cells(summary) !== cells(labelled[index - 1]?.summary ?? {}),
    )
    const head = row("", Object.fromEntries(group.map((name) => [name, name])))
    return [emphasis.faint(head), ...changed.map(({ label, summary }) => row(label, summary))]
  })
}

const measureColumn = (rows: readonly Summary[], name: string): number =>
  Math.max(name.length, ...rows.map((row) => (row[name] ?? "").length)) + 2

/** Where the property is violated, and why. */
export const formatWhereAndWhy = (
  { place, reasons }: Pick<TraceTimeline, "place" | "reasons">,
  width: number,
): string[] => [
  ...(place === "" ? [] : wrapText(`Where: ${place}`, width, "  ", "    ")),
  ...(reasons.length === 0 ? [] : wrapText(`Why: ${reasons.join(" ")}`, width, "  ", "    ")),
]

const describeEnding = ({ unsettledAfter }: TimelineStyle): string =>
  unsettledAfter === undefined
    ? "nothing more happens"
    : `after ${formatCount(unsettledAfter, "step")} it has not settled`

/** Long healing without its middle. */
function elideMiddle(lines: readonly TimelineLine[]): readonly TimelineLine[] {
  if (lines.length <= healingLinesMax) return lines
  const half = healingLinesMax / 2
  const first = lines[half]
  const last = lines.at(-half)
  if (first === undefined || last === undefined) return lines
  const gap = { first: first.first, last: last.first - 1, says: "…", summary: {}, isMinor: true }
  return [...lines.slice(0, half), gap, ...lines.slice(-half)]
}

/**
 * Chooses the columns to show: those that change, and those of the `subjects`, the processes that the property is
 * about. If one broker is shown, all brokers are. `constant` lists the other columns for the footer.
 */
function selectColumns(
  rows: readonly Summary[],
  subjects: readonly string[],
): { readonly shown: readonly string[]; readonly constant: string } {
  const names = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const filled = names.filter((name) => rows.some((row) => (row[name] ?? "") !== ""))
  const kindOf = (name: string): string => name.replace(/ \d+$/, "")
  const changes = (name: string): boolean => new Set(rows.map((row) => row[name])).size > 1
  const changing = new Set(filled.filter((name) => changes(name) || subjects.includes(name)).map(kindOf))
  const shown = filled.filter((name) => changing.has(kindOf(name)))
  const rest = filled.filter((name) => !shown.includes(name))
  const constants = rest.slice(0, footerItemsMax).map((name) => `${name} ${rows[0]?.[name]}`)
  const more = rest.length - constants.length
  return { shown, constant: [...constants, ...(more > 0 ? [`${more} more`] : [])].join(" · ") }
}

interface Table {
  readonly columns: readonly string[]
  readonly head: readonly string[]
  readonly row: (number: string, says: string, summary: Summary, mark: Mark) => readonly string[]
  readonly line: (line: TimelineLine, mark: Mark) => readonly string[]
}

/** Chooses the columns that fit beside the text. */
function layout(
  lines: readonly TimelineLine[],
  rows: readonly Summary[],
  shown: readonly string[],
  { width, emphasis }: TimelineStyle,
): Table {
  const widthOf = (name: string): number => measureColumn(rows, name)
  const numbers = Math.max(...lines.map((line) => formatStepRange(line).length), 0) + 2
  const columns: string[] = []
  const wordy = Math.ceil(lines.reduce((sum, { says }) => sum + says.length, 0) / linesWanted)
  const least = Math.max(textWidthMin, Math.min(wordy, textWidthPreferred))
  let left = width - 2 - numbers - least
  for (const name of shown) {
    if (widthOf(name) > left) break
    columns.push(name)
    left -= widthOf(name)
  }
  const longest = Math.max(...lines.map(({ says }) => says.length), "nothing more happens".length)
  const most = columns.length === 0 ? width : textWidthMax
  const textWidth = Math.min(longest + 2, least + left, most)
  const widths = columns.map(widthOf)
  const formatCells = (summary: Summary): string =>
    columns.map((name, at) => (summary[name] ?? "").padEnd(widths[at] ?? 0)).join("")
  const heading = ({ says, summary }: TimelineLine, mark: Mark): readonly string[] => {
    const gap = " ".repeat(Math.max(2, numbers + textWidth - says.length))
    return [`${mark ? emphasis.bad(mark) : " "} ${emphasis.strong(says)}${gap}${formatCells(summary)}`.trimEnd()]
  }
  const row: Table["row"] = (number, says, summary, mark) => {
    const [first = "", ...rest] = wrapText(says, textWidth - 2)
    const text = `${number.padEnd(numbers)}${first.padEnd(textWidth)}${formatCells(summary)}`.trimEnd()
    return [
      mark ? `${emphasis.bad(mark)} ${emphasis.strong(text)}` : `  ${text}`,
      ...rest.map((more) => " ".repeat(numbers + 2) + more),
    ]
  }
  /** The further lines of a step have no number. */
  const goesOn = (line: TimelineLine): boolean => lines[lines.indexOf(line) - 1]?.last === line.last
  const heads = Object.fromEntries(columns.map((name) => [name, name]))
  return {
    columns,
    head: columns.length === 0 ? [] : row("", "", heads, "").map(emphasis.faint),
    row,
    line: (line, mark) =>
      line.isHeading
        ? heading(line, mark)
        : row(goesOn(line) ? "" : formatStepRange(line), line.says, line.summary, mark),
  }
}

const formatStepRange = ({ first, last }: TimelineLine): string => (first === last ? `${first}` : `${first}–${last}`)
