import type { Summary } from "../../engine/index.ts"
import { counted, wrapped } from "../../support/text.ts"
import type { StoryLine, TraceStory } from "./story.ts"

/** Colours for parts of a line. */
export interface Emphasis {
  readonly strong: (text: string) => string
  readonly faint: (text: string) => string
  readonly bad: (text: string) => string
}

export interface StoryLook {
  readonly width: number
  readonly emphasis: Emphasis
  /** Whether the property is violated; the timeline of a fixed trace has no line that violates it. */
  readonly isBroken: boolean
  /** The number of steps after which a healing that never came to rest was cut. */
  readonly unsettledAfter?: number | undefined
}

/** The least width of the text. Columns that leave it less are left out, the last ones first. */
const textLeast = 30
/** A timeline with many words gets up to this width before any column does, to keep its text near `linesWanted` lines. */
const textRoomy = 48
const linesWanted = 18
/** The greatest width of the text, so that the columns stay near it. */
const textMost = 60
/** Lines of healing that are shown: the first and the last ones. */
const healingMost = 16

/** A trace as a table: what happens, and a column for each part of the summary. */
export function storyLines(story: TraceStory, look: StoryLook): readonly string[] {
  const healing = shortened(story.healing)
  const lines = [...story.steps, ...healing, ...story.loop]
  const told = [...story.steps, ...story.healing, ...story.loop].map(({ summary }) => summary)
  const rows = [story.start, ...told, story.end]
  const { shown, constant } = columnsOf(rows, story.subjects)
  const table = layout(lines, rows, shown, look)
  const hasLoop = story.loop.length > 0
  const isAboutHealing = story.isHealed || hasLoop
  const part = (some: readonly StoryLine[], isBreaking: boolean): readonly string[] =>
    some.flatMap((line, index) => table.line(line, isBreaking && index === some.length - 1))
  const isBrokenAtStart = look.isBroken && story.steps.length === 0 && !isAboutHealing
  return [
    ...table.head,
    ...(table.head.length > 0 || isBrokenAtStart ? table.row("", "at the start", story.start, isBrokenAtStart) : []),
    ...part(story.steps, look.isBroken && !isAboutHealing),
    ...(isAboutHealing ? ["  Faults stop here. The system continues on its own:"] : []),
    ...part(healing, false),
    ...(hasLoop ? ["  These steps repeat forever:", ...part(story.loop, look.isBroken)] : []),
    ...(isAboutHealing && !hasLoop ? table.row("", endingOf(look), story.end, look.isBroken) : []),
    ...(constant === "" ? [] : wrapped(`Unchanged: ${constant}`, look.width, "  ").map(look.emphasis.faint)),
  ]
}

/** Where the property is violated, and why. */
export const findingLines = ({ place, reasons }: Pick<TraceStory, "place" | "reasons">, width: number): string[] => [
  ...(place === "" ? [] : wrapped(`Where: ${place}`, width, "  ", "    ")),
  ...(reasons.length === 0 ? [] : wrapped(`Why: ${reasons.join(" ")}`, width, "  ", "    ")),
]

const endingOf = ({ unsettledAfter }: StoryLook): string =>
  unsettledAfter === undefined ? "nothing more happens" : `after ${counted(unsettledAfter, "step")} it has not settled`

/** Long healing without its middle. */
function shortened(lines: readonly StoryLine[]): readonly StoryLine[] {
  if (lines.length <= healingMost) return lines
  const half = healingMost / 2
  const first = lines[half]
  const last = lines.at(-half)
  if (first === undefined || last === undefined) return lines
  const gap = { first: first.first, last: last.first - 1, says: "…", summary: {}, isMinor: true }
  return [...lines.slice(0, half), gap, ...lines.slice(-half)]
}

/** The columns that change, with all of the same kind: if one broker changes, all brokers. So does a subject. The rest is said once. */
function columnsOf(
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
  return { shown, constant: rest.map((name) => `${name} ${rows[0]?.[name]}`).join(" · ") }
}

interface Table {
  readonly head: readonly string[]
  readonly row: (number: string, says: string, summary: Summary, isBreaking: boolean) => readonly string[]
  readonly line: (line: StoryLine, isBreaking: boolean) => readonly string[]
}

/** Chooses the columns that fit beside the text. */
function layout(
  lines: readonly StoryLine[],
  rows: readonly Summary[],
  shown: readonly string[],
  { width, emphasis }: StoryLook,
): Table {
  const widthOf = (name: string): number => Math.max(name.length, ...rows.map((row) => (row[name] ?? "").length)) + 2
  const numbers = Math.max(...lines.map((line) => numberText(line).length), 0) + 2
  const columns: string[] = []
  const wordy = Math.ceil(lines.reduce((sum, { says }) => sum + says.length, 0) / linesWanted)
  const least = Math.max(textLeast, Math.min(wordy, textRoomy))
  let left = width - 2 - numbers - least
  for (const name of shown) {
    if (widthOf(name) > left) break
    columns.push(name)
    left -= widthOf(name)
  }
  const longest = Math.max(...lines.map(({ says }) => says.length), "nothing more happens".length)
  const most = columns.length === 0 ? width : textMost
  const textWidth = Math.min(longest + 2, least + left, most)
  const row: Table["row"] = (number, says, summary, isBreaking) => {
    const [first = "", ...rest] = wrapped(says, textWidth - 2)
    const cells = columns.map((name) => (summary[name] ?? "").padEnd(widthOf(name))).join("")
    const text = `${number.padEnd(numbers)}${first.padEnd(textWidth)}${cells}`.trimEnd()
    return [
      isBreaking ? `${emphasis.bad("✗")} ${emphasis.strong(text)}` : `  ${text}`,
      ...rest.map((more) => " ".repeat(numbers + 2) + more),
    ]
  }
  /** The further lines of a step have no number. */
  const goesOn = (line: StoryLine): boolean => lines[lines.indexOf(line) - 1]?.last === line.last
  const heads = Object.fromEntries(columns.map((name) => [name, name]))
  return {
    head: columns.length === 0 ? [] : row("", "", heads, false).map(emphasis.faint),
    row,
    line: (line, isBreaking) => row(goesOn(line) ? "" : numberText(line), line.says, line.summary, isBreaking),
  }
}

const numberText = ({ first, last }: StoryLine): string => (first === last ? `${first}` : `${first}–${last}`)
