import type { Entry } from "../core/entries.ts"
import { type Account, evidenceIn, failureIn } from "../core/evidence.ts"
import { used } from "../judge/events.ts"
import { isNumeric } from "../judge/fields.ts"
import { nameIndexOf } from "../judge/matching.ts"
import type { Breach } from "../judge/verdict.ts"
import type { Played } from "../run/play.ts"
import type { ApplicationFailure, FaultRun, RunEvidence } from "../types.ts"
import { entriesOf } from "./entries.ts"
import { fixOf } from "./fixes.ts"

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

function accountOf(played: Played): Account {
  const { standing, breach, doubt, log, brokers } = played
  const { events } = standing
  return {
    log,
    breach,
    entries: entriesIn(played),
    names: namerOf(played),
    record: (breach ?? doubt)?.id,
    isStuck: !breach || /catch|crash/.test(breach.property),
    firstFaultAt: events.fault[0]?.at ?? 0,
    endedAt: events.end[0]?.at ?? 0,
    seconds: Math.max(
      ...[events.end[0], events.exit.at(-1), events.output.at(-1), log.lines.at(-1)].map((one) => one?.at ?? 0),
    ),
    lanes: [
      ...events.start.map(({ instance }) => instance),
      ...Array.from({ length: brokers }, (_, index) => `broker ${index + 1}`),
      ...used(events, "calls").filter((name) => name !== "work"),
    ],
  }
}

export const evidenceOf = (played: Played): RunEvidence => evidenceIn(accountOf(played))

export const failureOf = (played: Played, breach: Breach): ApplicationFailure =>
  failureIn(accountOf(played), breach, fixOf(played.standing, breach))

export function faultRunOf(played: Played): FaultRun {
  const { fired, checks, breach, doubt } = played
  if (breach) return { verdict: "violated", fired, checks, failure: failureOf(played, breach) }
  return doubt
    ? { verdict: "undecided", fired, checks, reason: doubt.says, ...evidenceOf(played) }
    : { verdict: "passed", fired, checks }
}
