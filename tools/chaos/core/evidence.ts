import { groupBy } from "../../../src/support/collections.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { truncateLine } from "../../../src/support/text.ts"
import type { ApplicationFailure, RunEvidence, RunLogLine, RunTimeline } from "../types.ts"
import type { NumberedTimelineEntry } from "./entries.ts"
import type { FinishedRun } from "./finished-run.ts"

/* Builds what a report shows of a run: its chart, the excerpt of its log, and the numbered timeline of a failure. */

/**
 * What Kafka's or ZooKeeper's side must say about a run, so that its timeline and its log excerpt can be built. Times
 * are in seconds.
 */
export interface RunDescription
  extends Pick<FinishedRun, "log" | "violation">,
    Pick<RunTimeline, "lanes" | "record" | "seconds"> {
  readonly entries: readonly NumberedTimelineEntry[]
  readonly firstFaultAt: number
  readonly endedAt: number
  /** Whether the last lines of the log are worth showing if it has no errors. */
  readonly isStuck: boolean
  /**
   * Whether an error in this log line could be a cause of the failure. By default, any error since the first fault
   * could.
   */
  readonly mayExplain?: ((line: RunLogLine) => boolean) | undefined
  /** Whether a line names the affected record. */
  names(line: string): boolean
}

const timelineLinesMax = 24
const excerptMax = 8
/** The limit for timeline entries of each kind. */
const entriesMax = 200
const logMax = 2000

const errorPattern = /error|exception|fatal|panic|fail(ed|ure)|refused|\bERR\b/i
/** Stack frames, quoted source lines, and the settings that Java clients print. */
const noise = /^\s*(at |File "|\.\.\. \d+|[\w.]+ = |\S+:\d+$|return |throw |\[Symbol\(|$)/

export const quoteLine = (line: string): string => truncateLine(line.trim().replaceAll("\t", " "), 300)

/** Drops items from the middle of a list that is too long, and puts `gap` in their place. */
const shorten = <T>(all: readonly T[], most: number, gap: readonly T[] = []): readonly T[] =>
  all.length > most ? [...all.slice(0, most / 2), ...gap, ...all.slice(-most / 2)] : all

/**
 * The lines about the record and the distinct errors since the first fault, or else the last lines of a run that got
 * stuck.
 */
function selectExcerpt(run: RunDescription): readonly string[] {
  // A source such as `--load` is one of the user's shell commands. The excerpt of a violation leaves their lines out.
  const all = run.log.lines.filter(
    ({ source, line }) => !noise.test(line) && !(run.violation && source.startsWith("--")),
  )
  const errors = all
    .filter(({ at, line }) => at >= run.firstFaultAt && errorPattern.test(line))
    .filter((one) => run.mayExplain?.(one) ?? true)
  const distinct = [...groupBy(errors, ({ line }) => line.replace(/\d+/g, "")).values()].map(([first]) => first)
  const chosen = new Set([
    ...shorten(
      all.filter(({ line }) => run.names(line)),
      2,
    ),
    ...shorten(distinct, excerptMax - 2),
  ])
  const shown = chosen.size > 0 || !run.isStuck ? all.filter((one) => chosen.has(one)) : all.slice(-excerptMax)
  return shown.map(({ source, line }) => `${source}: ${quoteLine(line)}`)
}

/** An error that is further from the end of an instance's log than this is unlikely to be why it crashed. */
const lastWordsMax = 10

/** The line that best explains a crash: the last error near the end of the instance's log, or else its last line. */
export function findLastWords({ lines }: FinishedRun["log"], instance: string): string | undefined {
  const last = lines.filter(({ source, line }) => source === instance && !noise.test(line)).slice(-lastWordsMax)
  const found = last.findLast(({ line }) => errorPattern.test(line)) ?? last.at(-1)
  return found && quoteLine(found.line)
}

function buildTimeline(run: RunDescription): RunTimeline {
  const { log, names, seconds, lanes, record } = run
  const lines = log.lines.map((one) => ({
    ...one,
    isRelevant: !noise.test(one.line) && (errorPattern.test(one.line) || names(one.line)),
  }))
  const kept = new Set(
    [...groupBy(lines, ({ isRelevant }) => isRelevant).values()].flatMap((some) => shorten(some, logMax / 2)),
  )
  const distinct = [...groupBy(run.entries, ({ says }) => says).values()].flatMap((same) => shorten(same, 4))
  const entries = [...groupBy(distinct, ({ kind }) => kind).values()].flatMap((some) => shorten(some, entriesMax))
  const rest = {
    at: seconds,
    source: "quorate",
    line: "This view is shortened. The full log has all lines and events.",
    isRelevant: true,
  }
  return {
    seconds,
    lanes,
    record,
    entries: entries
      .sort((one, other) => one.number - other.number)
      .map(({ number: _, until, ...entry }) => ({ ...entry, until: until && Math.min(until, seconds) })),
    log: [
      ...lines.filter((one) => kept.has(one)),
      ...(kept.size < lines.length || entries.length < distinct.length ? [rest] : []),
    ],
  }
}

export const buildEvidence = (run: RunDescription): RunEvidence => ({
  logs: run.log.file,
  excerpt: selectExcerpt(run),
  chart: buildTimeline(run),
})

export function buildFailure<Property extends string>(
  run: RunDescription,
  { property, message: says }: { readonly property: Property; readonly message: string },
  fix: string | undefined,
): ApplicationFailure<Property> {
  // If the violation is an event, such as a crash, the timeline ends there.
  const end = run.entries.findLastIndex((one) => one.says === says)
  // The first entry is left out. It is normally the start of the first instance.
  const lines = [...groupBy(run.entries.slice(1, end < 0 ? undefined : end), (one) => one.says)]
    .filter(([line]) => line !== says)
    .map(([line, { length }]) => (length > 1 ? `${line} (${length} times)` : line))
  return {
    property,
    says,
    cause: { kind: "within-guarantee" },
    timeline: [...shorten(lines, timelineLinesMax, [`… ${lines.length - timelineLinesMax} more events`]), says],
    ...(fix && { fix }),
    output: run.log.lines
      .filter(({ at }) => at <= run.endedAt)
      .slice(-30)
      .map(({ line }) => line),
    ...buildEvidence(run),
  }
}

/** The error for an application that cannot be tested with the given options. */
export function newUntestableError(obstacle: string, { excerpt = [], logs }: RunEvidence): QuorateError {
  const lines =
    excerpt.length > 0 ? [`From its log, ${logs}:`, ...excerpt.map((line) => `  ${line}`)] : ["It printed nothing."]
  return new QuorateError("USAGE", [obstacle, ...lines].map(escapeControlCharacters).join("\n"))
}
