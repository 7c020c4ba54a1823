import { groupBy } from "../../../support/collections.ts"
import { QuorateError } from "../../../support/errors.ts"
import { escapeControlCharacters } from "../../../support/printable.ts"
import { truncateLine } from "../../../support/text.ts"
import type { ApplicationFailure, RunEvidence, RunTimeline } from "../types.ts"
import type { Entry } from "./entries.ts"
import type { Outcome } from "./outcome.ts"

/** A run in words, from which its timeline and its log excerpt are made. Times are in seconds. */
export interface Account extends Pick<Outcome, "log" | "breach">, Pick<RunTimeline, "lanes" | "record" | "seconds"> {
  readonly entries: readonly Entry[]
  readonly firstFaultAt: number
  readonly endedAt: number
  /** Whether the last lines of the log are worth showing if it has no errors. */
  readonly isStuck: boolean
  /** Whether a line names the affected record. */
  names(line: string): boolean
}

const storyMax = 24
const excerptMax = 8
/** The limit for timeline entries of each kind. */
const entriesMax = 200
const logMax = 2000

const alarming = /error|exception|fatal|panic|fail(ed|ure)|refused|\bERR\b/i
/** Stack frames, quoted source lines, and the settings that Java clients print. */
const noise = /^\s*(at |File "|\.\.\. \d+|[\w.]+ = |\S+:\d+$|return |throw |\[Symbol\(|$)/

/** Keeps both ends. */
const shortened = <T>(all: readonly T[], most: number, gap: readonly T[] = []): readonly T[] =>
  all.length > most ? [...all.slice(0, most / 2), ...gap, ...all.slice(-most / 2)] : all

/** The lines about the record and the distinct errors since the first fault, or else the last lines of a run that got stuck. */
function excerptOf(account: Account): readonly string[] {
  const all = account.log.lines.filter(
    ({ source, line }) => !noise.test(line) && !(account.breach && source.startsWith("--")),
  )
  const errors = all.filter(({ at, line }) => at >= account.firstFaultAt && alarming.test(line))
  const distinct = [...groupBy(errors, ({ line }) => line.replace(/\d+/g, "")).values()].map(([first]) => first)
  const chosen = new Set([
    ...shortened(
      all.filter(({ line }) => account.names(line)),
      2,
    ),
    ...shortened(distinct, excerptMax - 2),
  ])
  const shown = chosen.size > 0 || !account.isStuck ? all.filter((one) => chosen.has(one)) : all.slice(-excerptMax)
  return shown.map(({ source, line }) => `${source}: ${truncateLine(line.trim(), 300)}`)
}

function timelineOf(account: Account): RunTimeline {
  const { log, names, seconds, lanes, record } = account
  const lines = log.lines.map((one) => ({
    ...one,
    isRelevant: !noise.test(one.line) && (alarming.test(one.line) || names(one.line)),
  }))
  const kept = new Set(
    [...groupBy(lines, ({ isRelevant }) => isRelevant).values()].flatMap((some) => shortened(some, logMax / 2)),
  )
  const distinct = [...groupBy(account.entries, ({ says }) => says).values()].flatMap((same) => shortened(same, 4))
  const entries = [...groupBy(distinct, ({ kind }) => kind).values()].flatMap((some) => shortened(some, entriesMax))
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

export const evidenceIn = (account: Account): RunEvidence => ({
  logs: account.log.file,
  excerpt: excerptOf(account),
  timeline: timelineOf(account),
})

export function failureIn<Property extends string>(
  account: Account,
  { property, says }: { readonly property: Property; readonly says: string },
  cure: string | undefined,
): ApplicationFailure<Property> {
  const lines = [...groupBy(account.entries.slice(1), (one) => one.says)]
    .filter(([line]) => line !== says)
    .map(([line, { length }]) => (length > 1 ? `${line} (${length} times)` : line))
  return {
    promise: property,
    says,
    story: [...shortened(lines, storyMax, [`… ${lines.length - storyMax} more events`]), says],
    ...(cure && { cure }),
    output: account.log.lines
      .filter(({ at }) => at <= account.endedAt)
      .slice(-30)
      .map(({ line }) => line),
    ...evidenceIn(account),
  }
}

/** The error for an application that cannot be tested with the given options. */
export function untestable(obstacle: string, { excerpt = [], logs }: RunEvidence): QuorateError {
  const lines =
    excerpt.length > 0 ? [`From its log, ${logs}:`, ...excerpt.map((line) => `  ${line}`)] : ["It printed nothing."]
  return new QuorateError("USAGE", [obstacle, ...lines].map(escapeControlCharacters).join("\n"))
}
