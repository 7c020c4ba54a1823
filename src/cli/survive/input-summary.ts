import { formatNames } from "../../commands/survive/sentences.ts"
import type { InputSummary } from "../../deployment/interpret/interpret.ts"
import type { UsedSetting } from "../../deployment/interpret/interpretation.ts"
import { groupBy } from "../../support/collections.ts"
import { formatLabelled } from "../../support/columns.ts"
import { formatCount } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"

const all = Number.POSITIVE_INFINITY

const labelled = (name: string, text: string, io: Io): readonly string[] =>
  text === "" ? [] : formatLabelled(name, 10, text, io.width).map(createStyles(io).faint)

/** What the input does not say. The result rests on it, so it is never shortened. */
export const formatAssumedLines = ({ assumed }: InputSummary, io: Io): readonly string[] =>
  labelled("Assumed", assumed.join(", "), io)

const notesShown = 5

/** The facts about the input that can change the result. */
export function formatNoteLines({ notes }: InputSummary, showsAll: boolean, io: Io): readonly string[] {
  const shown = showsAll ? notes : notes.slice(0, notesShown)
  const more = notes.length - shown.length
  const rest = more === 0 ? [] : [`${formatCount(more, "more note")}; --all prints them`]
  return [...shown, ...rest].flatMap((note) => labelled("Note", note, io))
}

/** The parts of the input that were not used, a list for each kind. */
export const describeUnused = ({ unused }: InputSummary, limit: number): readonly string[] =>
  [...groupBy(unused, ({ kind }) => kind)].map(
    ([kind, parts]) => `${kind}: ${formatNames([...new Set(parts.map(({ name }) => name))], limit)}`,
  )

const filesShown = 4

/** Which settings were taken from which file and line, which no model has, and what else was not used. */
export function formatInputSummary(reading: InputSummary, showsAll: boolean, io: Io): readonly string[] {
  const lines = (isWhole: boolean): readonly string[] => {
    const files = [...groupBy(reading.taken, ({ file }) => file)]
    const shown = isWhole ? files : files.slice(0, filesShown)
    const limit = isWhole ? all : 8
    return [
      ...shown.flatMap(([file, taken]) => labelled("Read", `${file}: ${formatUsedSettings(taken, isWhole)}`, io)),
      ...labelled("Read", formatNames(files.slice(shown.length).map(([file]) => file)), io),
      ...labelled("Ignored", formatNames(reading.ignored, limit), io),
      ...describeUnused(reading, limit).flatMap((text) => labelled("Not used", text, io)),
    ]
  }
  const whole = lines(true)
  const short = lines(showsAll)
  return whole.join() === short.join() ? whole : [...short, ...labelled("", "--all prints the full lists", io)]
}

/** The settings of more than two topics are only counted. */
function formatUsedSettings(taken: readonly UsedSetting[], isWhole: boolean): string {
  const topics = new Set(taken.flatMap(({ topic }) => topic ?? [])).size
  const isCounted = !isWhole && topics > 2
  // A setting from a running cluster has the line 0.
  const texts = taken
    .filter(({ topic }) => !isCounted || topic === undefined)
    .sort((a, b) => a.line - b.line)
    .map(({ setting, value, line }) => `${setting}=${value}${line === 0 ? "" : ` (line ${line})`}`)
  return [...texts, ...(isCounted ? [`the settings of ${formatCount(topics, "topic")}`] : [])].join(", ")
}
