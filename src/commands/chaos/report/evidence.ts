import { groupedBy } from "../../../support/collections.ts"
import { cut } from "../../../support/text.ts"
import { used } from "../judge/events.ts"
import { isNumeric } from "../judge/fields.ts"
import { nameIndexOf } from "../judge/matching.ts"
import type { Breach } from "../judge/verdict.ts"
import type { Played } from "../run/play.ts"
import type { ApplicationFailure, FaultRun, RunEvidence, RunTimeline } from "../types.ts"
import { type Entry, entriesOf } from "./entries.ts"
import { fixOf } from "./fixes.ts"

const storyMax = 24
const excerptMax = 8
/** Of each kind. */
const entriesMax = 200
const logMax = 2000

const alarming = /error|exception|fatal|panic|fail(ed|ure)|refused|\bERR\b/i
/** Stack frames, quoted source lines, and the settings that Java clients print. */
const noise = /^\s*(at |File "|\.\.\. \d+|[\w.]+ = |\S+:\d+$|return |throw |\[Symbol\(|$)/

/** Keeps both ends. */
const shortened = <T>(all: readonly T[], most: number, gap: readonly T[] = []): readonly T[] =>
  all.length > most ? [...all.slice(0, most / 2), ...gap, ...all.slice(-most / 2)] : all

const entriesIn = ({ standing, breach, doubt }: Played): readonly Entry[] =>
  entriesOf(
    standing,
    (breach ?? doubt)?.id,
    breach?.property === "at-least-once" || breach?.property === "same-as-baseline",
  )

/** Tells whether a line names the affected record. */
function namerOf({ standing, breach, doubt }: Played): (line: string) => boolean {
  const id = (breach ?? doubt)?.id
  const own = [...nameIndexOf(standing.inputs)]
    .filter(([, inputs]) => inputs.some((one) => one.id === id))
    .map(([text]) => text)
  const place = standing.inputs.find((input) => input.id === id)?.place
  // Spring logs a record as orders-0@1.
  const names = [id ?? [], own, place ? `${place.partition}@${place.offset}` : []]
    .flat()
    .filter((name) => name.length > (isNumeric(name) ? 3 : 1))
  return (line) => names.some((name) => line.includes(name) && line.split(/[^\w@-]+/).includes(name))
}

/** The lines about the record and the distinct errors since the first fault, or else the last lines of a run that got stuck. */
function excerptOf(played: Played): readonly string[] {
  const all = played.log.lines.filter(
    ({ source, line }) => !noise.test(line) && !(played.breach && source.startsWith("--")),
  )
  const names = namerOf(played)
  const errors = all.filter(({ at, line }) => at >= (played.standing.events.fault[0]?.at ?? 0) && alarming.test(line))
  const distinct = [...groupedBy(errors, ({ line }) => line.replace(/\d+/g, "")).values()].map(([first]) => first)
  const chosen = new Set([
    ...shortened(
      all.filter(({ line }) => names(line)),
      2,
    ),
    ...shortened(distinct, excerptMax - 2),
  ])
  const isAboutData = played.breach && !/catch|crash/.test(played.breach.property)
  const shown = chosen.size > 0 || isAboutData ? all.filter((one) => chosen.has(one)) : all.slice(-excerptMax)
  return shown.map(({ source, line }) => `${source}: ${cut(line.trim(), 300)}`)
}

function timelineOf(played: Played): RunTimeline {
  const {
    standing: { events },
    breach,
    doubt,
    log,
    brokers,
  } = played
  const names = namerOf(played)
  const lines = log.lines.map((one) => ({
    ...one,
    isRelevant: !noise.test(one.line) && (alarming.test(one.line) || names(one.line)),
  }))
  const kept = new Set(
    [...groupedBy(lines, ({ isRelevant }) => isRelevant).values()].flatMap((some) => shortened(some, logMax / 2)),
  )
  const distinct = [...groupedBy(entriesIn(played), ({ says }) => says).values()].flatMap((same) => shortened(same, 4))
  const entries = [...groupedBy(distinct, ({ kind }) => kind).values()].flatMap((some) => shortened(some, entriesMax))
  const seconds = Math.max(
    ...[events.end[0], events.exit.at(-1), events.output.at(-1), log.lines.at(-1)].map((one) => one?.at ?? 0),
  )
  const rest = {
    at: seconds,
    source: "quorate",
    line: "This view is shortened. The full log has all lines and events.",
    isRelevant: true,
  }
  return {
    seconds,
    lanes: [
      ...events.start.map(({ instance }) => instance),
      ...Array.from({ length: brokers }, (_, index) => `broker ${index + 1}`),
      ...used(events, "calls").filter((name) => name !== "work"),
    ],
    record: (breach ?? doubt)?.id,
    entries: entries
      .sort((one, other) => one.number - other.number)
      .map(({ number: _, until, ...entry }) => ({ ...entry, until: until && Math.min(until, seconds) })),
    log: [
      ...lines.filter((one) => kept.has(one)),
      ...(kept.size < lines.length || entries.length < distinct.length ? [rest] : []),
    ],
  }
}

export const evidenceOf = (played: Played): RunEvidence => ({
  logs: played.log.file,
  excerpt: excerptOf(played),
  timeline: timelineOf(played),
})

export function failureOf(played: Played, breach: Breach): ApplicationFailure {
  const { property, says } = breach
  const lines = [...groupedBy(entriesIn(played).slice(1), (one) => one.says)]
    .filter(([line]) => line !== says)
    .map(([line, { length }]) => (length > 1 ? `${line} (${length} times)` : line))
  const [cure, end = 0] = [fixOf(played.standing, breach), played.standing.events.end[0]?.at]
  return {
    promise: property,
    says,
    story: [...shortened(lines, storyMax, [`… ${lines.length - storyMax} more events`]), says],
    ...(cure && { cure }),
    output: played.log.lines
      .filter(({ at }) => at <= end)
      .slice(-30)
      .map(({ line }) => line),
    ...evidenceOf(played),
  }
}

export function faultRunOf(played: Played): FaultRun {
  const { fired, checks, breach, doubt } = played
  if (breach) return { verdict: "violated", fired, checks, failure: failureOf(played, breach) }
  return doubt
    ? { verdict: "undecided", fired, checks, reason: doubt.says, ...evidenceOf(played) }
    : { verdict: "passed", fired, checks }
}
