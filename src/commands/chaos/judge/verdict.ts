import { formatList } from "../../../support/text.ts"
import { exitText } from "../core/events.ts"
import type { ApplicationProperty, FaultRun } from "../types.ts"
import { crashesIn, sinks, used } from "./events.ts"
import { isForFailures } from "./ledger.ts"
import { checkOf, lostIn } from "./properties.ts"
import type { Finding } from "./sequences.ts"
import { isFed, isJudged, mainSinks } from "./specification.ts"
import type { Standing } from "./standing.ts"

export interface Breach extends Finding {
  readonly property: ApplicationProperty
  /** Whether a slow machine or an unlucky start could look the same, so that it counts only if it repeats. */
  readonly mustRepeat: boolean
}

/** Why a run is undecided. Its text names the option that settles it. */
export interface Doubt extends Finding {
  readonly cause: "stopped" | "mishap" | "clash" | "start" | "ambiguous" | "empty" | "skipped" | "elsewhere" | "slow"
}

/** A run has passed if it has no violation and is not undecided. */
export interface Verdict {
  readonly checks: FaultRun["checks"]
  readonly breach?: Breach | undefined
  readonly doubt?: Doubt | undefined
}

export const recordsHint = ({ spec }: Standing): string =>
  spec.records || spec.load
    ? "Check that it accepts your inputs"
    : "If it rejects the generated inputs, pass your own with --records or --load"

/** What makes the whole run unfit as evidence. */
function flawIn({ events, spec, matches }: Standing): Doubt | undefined {
  const ending = events.end[0]?.ending
  if (ending === "stopped") return { cause: "stopped", says: "the run was stopped" }
  const clash = crashesIn(events).find((crash) => crash.clash)?.clash
  if (clash)
    return {
      cause: "clash",
      says: `another process has the application's port or lock: ${clash}. Give each instance its own, as in --env PORT={port}, or pass --parallel 1`,
    }
  if (ending === "never-started")
    return {
      cause: "start",
      says: `an instance did not connect within ${spec.startTimeout} s. If it is only slow, raise --start-timeout`,
    }
  if (events.mishap[0]) return { cause: "mishap", says: events.mishap[0].says }
  for (const [sink, { rivals }] of spec.expect === "baseline" ? [] : matches)
    if (rivals && isJudged(spec, sink))
      return {
        cause: "ambiguous",
        says: `in ${sink}, both ${formatList(rivals.map((field) => `"${field}"`))} could be the id of the input. Name the right one with --id-field`,
      }
  return undefined
}

/** A violation without any fault may be what the application is meant to do. */
function doubtWithoutFaults(run: Standing, { property, says, id }: Breach): Doubt | undefined {
  if (property === "at-least-once" && run.stored.length === 0) return shortcomingIn(run)
  if (property === "at-least-once" && run.spec.expect !== "each-output")
    return {
      cause: "skipped",
      id,
      says: `without any fault, ${says}. If the application skips inputs on purpose, pass --expect baseline. If not, --expect each-output makes this a violation`,
    }
  if (property === "same-as-baseline")
    return {
      cause: "skipped",
      id,
      says: `runs without faults differ from each other: ${says}. Leave a field out with --ignore, or reset outside state with --before-run`,
    }
  if (property === "catches-up" && run.events.end[0]?.ending === "stalled")
    return {
      cause: "slow",
      id,
      says: `without any fault, ${says}. ${recordsHint(run)}. If it skips inputs on purpose, pass --expect baseline. If it is only slow, raise --timeout`,
    }
  return undefined
}

/** A missing input may be a dead letter that Quorate cannot recognise. */
function doubtOfLoss(run: Standing, { id, says }: Breach): Doubt | undefined {
  const { spec, history, events } = run
  const lost = spec.expect === "baseline" ? [id] : lostIn(run).map(({ input }) => input.id)
  const consumed = used(events, "commits")
  const aside = history.filter(({ output }) => isForFailures(spec, output.sink))
  const homeOf = new Map(
    aside.flatMap(({ output: { sink }, ids }) =>
      consumed.includes(sink) || isJudged(spec, sink) ? [] : ids.map((one) => [one, sink]),
    ),
  )
  const homes = lost.map((one) => homeOf.get(one ?? ""))
  if (homes[0] !== undefined && homes.every(Boolean))
    return {
      cause: "elsewhere",
      id,
      says: `${says}. It is in ${homes[0]}. If that counts as handled, pass --dead-letter ${homes[0]}`,
    }
  const nameless = aside.filter(({ output, ids }) => ids.length === 0 && isJudged(spec, output.sink))
  const added = run.failureCount - (spec.learnt?.failureCount ?? 0)
  return nameless[0] && Math.min(nameless.length, added) >= lost.length
    ? {
        cause: "ambiguous",
        id,
        says: `${says}. It may be in ${nameless[0].output.sink}, whose records name no input. Keep the key or the value of a dead letter`,
      }
    : undefined
}

function doubtOf(run: Standing, breach: Breach): Doubt | undefined {
  if (!isFed(run.spec))
    // A silent producer may have nothing left to send.
    return breach.property === "catches-up" && run.events.end[0]?.ending === "stalled"
      ? { cause: "slow", says: `${breach.says}. If it is only slow, raise --timeout` }
      : undefined
  if (run.events.fault.length === 0) return doubtWithoutFaults(run, breach)
  return breach.property === "at-least-once" || breach.property === "same-as-baseline"
    ? doubtOfLoss(run, breach)
    : undefined
}

/** Why a run without a violation has not shown enough. */
function shortcomingIn(run: Standing): Doubt | undefined {
  const { events, spec, matches, missing, difference } = run
  const [crash] = crashesIn(events)
  if (crash && events.end[0]?.ending === "crashed")
    return { cause: "start", says: `without any fault, ${exitText(crash)}` }
  const empty = mainSinks(spec).find((sink) => !matches.has(sink))
  if (empty !== undefined && (events.fault.length === 0 || (!spec.learnt && isFed(spec)))) {
    const others = matches.size > 0 ? `, and all inputs went to ${formatList([...matches.keys()])}` : ""
    const option =
      { [sinks.results]: "--results", [sinks.log]: "--processed" }[empty] ?? "--output, or name it with --dead-letter"
    return { cause: "empty", says: `${empty} stayed empty${others}. ${recordsHint(run)}. Otherwise check ${option}` }
  }
  return (spec.expect === "baseline" ? difference : missing[0])
    ? {
        cause: "slow",
        says: "an input was processed long after its commit, which ended the run early. Raise --timeout",
      }
    : undefined
}

/** The verdict on a run that has ended. */
export function verdictOf(run: Standing): Verdict {
  const flaw = flawIn(run)
  if (flaw) return { checks: {}, doubt: flaw }
  const judged = run.spec.properties.map((property) => [property, ...checkOf[property](run)] as const)
  const checks = Object.fromEntries(judged.map(([property, count]) => [property, count]))
  const isFact = run.events.end[0]?.ending === "exited"
  const [breach] = judged.flatMap(([property, , finding]) =>
    finding ? { ...finding, property, mustRepeat: property.includes("catch") && !isFact } : [],
  )
  const doubt = breach ? doubtOf(run, breach) : shortcomingIn(run)
  return doubt ? { checks, doubt } : { checks, breach }
}
