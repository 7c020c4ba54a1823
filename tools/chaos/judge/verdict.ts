import { formatList } from "../../../src/support/text.ts"
import { describeExit } from "../core/events.ts"
import { type retriedCauses, stoppedVerdict } from "../core/finished-run.ts"
import { timeoutSecondsMax } from "../core/injector.ts"
import { compareHarm, isLiveness, propertyTraits } from "../harm.ts"
import type { ApplicationProperty, FaultRun } from "../types.ts"
import { findCrashes, listUsed, sinks } from "./events.ts"
import { isForFailures } from "./ledger.ts"
import { findLostInputs, propertyChecks } from "./properties.ts"
import type { KafkaRunState } from "./run-state.ts"
import type { RecordFinding } from "./sequences.ts"
import { hasInputSource, isCheckedSink, mainSinks } from "./specification.ts"
import { lateOutputWait } from "./waits.ts"

/*
 * Gives the verdict on a run that has ended. It takes the worst violation of an enabled property, unless something
 * other than a bug could explain that. The run is then undecided, and the message names the option that settles it.
 */

export interface ApplicationViolation extends RecordFinding {
  readonly property: ApplicationProperty
  /** Whether a slow machine or an unlucky start could look the same, so that it counts only if it repeats. */
  readonly mustRepeat: boolean
}

/** Why a run is undecided. Its text names the option that settles it. */
export interface UndecidedRunReason extends RecordFinding {
  readonly cause: (typeof retriedCauses)[number] | "stopped" | "ambiguous" | "empty" | "skipped" | "elsewhere"
}

/** A run has passed if it has no violation and is not undecided. */
export interface KafkaRunVerdict {
  readonly checks: FaultRun["checks"]
  readonly violation?: ApplicationViolation | undefined
  readonly undecided?: UndecidedRunReason | undefined
}

export const recordsHint = ({ spec }: KafkaRunState): string =>
  spec.records || spec.load
    ? "Check that it accepts your inputs"
    : "If it rejects the generated inputs, pass your own with --records or --load"

/** What makes the whole run unfit as evidence. */
function findHarnessProblem({ events, spec, matches }: KafkaRunState): UndecidedRunReason | undefined {
  const ending = events.end[0]?.ending
  if (ending === "stopped") return stoppedVerdict.undecided
  if (ending === "never-started")
    return {
      cause: "start",
      message: `an instance did not connect${spec.ready ? " and match --ready" : ""} within ${spec.startTimeout} s. If it is only slow, raise --start-timeout`,
    }
  if (events.harnessError[0]) return { cause: "harnessError", message: events.harnessError[0].message }
  for (const [sink, { rivals }] of spec.expect === "baseline" ? [] : matches)
    if (rivals && isCheckedSink(spec, sink))
      return {
        cause: "ambiguous",
        message: `in ${sink}, both ${formatList(rivals.map((field) => `"${field}"`))} could be the id of the input. Name the right one with --id-field`,
      }
  return undefined
}

/** A violation without any fault may be what the application is meant to do. */
function explainFaultFreeViolation(
  run: KafkaRunState,
  { property, message, id }: ApplicationViolation,
): UndecidedRunReason | undefined {
  if (property === "at-least-once" && run.stored.length === 0) return findMissingEvidence(run)
  if (property === "at-least-once" && run.spec.expect !== "each-output")
    return {
      cause: "skipped",
      id,
      message: `without any fault, ${message}. If the application skips inputs on purpose, pass --expect baseline. If not, --expect each-output makes this a violation`,
    }
  if (property === "same-as-baseline")
    return {
      cause: "skipped",
      id,
      message: `runs without faults differ from each other: ${message}. Leave a field out with --ignore, or reset outside state with --before-run`,
    }
  if (property === "catches-up" && run.events.end[0]?.ending === "stalled")
    return {
      cause: "slow",
      id,
      message: `without any fault, ${message}. ${recordsHint(run)}. If it skips inputs on purpose, pass --expect baseline. If it is only slow, raise --timeout`,
    }
  return undefined
}

/** A missing input may be a dead letter that Quorate cannot recognise. */
function explainPossibleDeadLetter(
  run: KafkaRunState,
  { id, message }: ApplicationViolation,
): UndecidedRunReason | undefined {
  const { spec, history, events } = run
  const lost = spec.expect === "baseline" ? [id] : findLostInputs(run).map(({ input }) => input.id)
  const consumed = listUsed(events, "commits")
  const aside = history.filter(({ output }) => isForFailures(spec, output.sink))
  // For each input, a topic for failures that holds it, and that is neither checked nor consumed by the application.
  const homeOf = new Map(
    aside.flatMap(({ output: { sink }, ids }) =>
      consumed.includes(sink) || isCheckedSink(spec, sink) ? [] : ids.map((one) => [one, sink]),
    ),
  )
  const homes = lost.map((one) => homeOf.get(one ?? ""))
  if (homes[0] !== undefined && homes.every(Boolean))
    return {
      cause: "elsewhere",
      id,
      message: `${message}. It is in ${homes[0]}. If that counts as handled, pass --dead-letter ${homes[0]}`,
    }
  // Dead letters that name no input can explain the loss if there are enough of them, beyond those of the run without
  // faults.
  const nameless = aside.filter(({ output, ids }) => ids.length === 0 && isCheckedSink(spec, output.sink))
  const added = run.failureCount - (spec.profile?.failureCount ?? 0)
  return nameless[0] && Math.min(nameless.length, added) >= lost.length
    ? {
        cause: "ambiguous",
        id,
        message: `${message}. It may be in ${nameless[0].output.sink}, whose records name no input. Keep the key or the value of a dead letter`,
      }
    : undefined
}

/** A run does not wait for a long timeout, so it cannot tell what would have come after it. */
function explainLongTimeout(
  { events, spec }: KafkaRunState,
  { property, message, id }: ApplicationViolation,
): UndecidedRunReason | undefined {
  const [end] = events.end
  if (end?.ending !== "stalled" || !propertyTraits[property].dependsOnWait) return undefined
  const wait = events.waiting.findLast(
    ({ seconds, at }) => seconds > timeoutSecondsMax && at > end.at - lateOutputWait(spec.timeout),
  )
  return (
    wait && {
      cause: "ambiguous",
      id,
      message: `${message}, but a ${wait.timeout} was still running. Shorten it for the test, or raise --timeout above it`,
    }
  )
}

function findUndecidedReason(run: KafkaRunState, violation: ApplicationViolation): UndecidedRunReason | undefined {
  const unfinished = explainLongTimeout(run, violation)
  if (unfinished) return unfinished
  if (!hasInputSource(run.spec))
    // A silent producer may have nothing left to send.
    return violation.property === "catches-up" && run.events.end[0]?.ending === "stalled"
      ? { cause: "slow", message: `${violation.message}. If it is only slow, raise --timeout` }
      : undefined
  if (run.events.fault.length === 0) return explainFaultFreeViolation(run, violation)
  return violation.property === "at-least-once" || violation.property === "same-as-baseline"
    ? explainPossibleDeadLetter(run, violation)
    : undefined
}

/** Why a run without a violation has not shown enough. */
function findMissingEvidence(run: KafkaRunState): UndecidedRunReason | undefined {
  const { events, spec, matches, missing, difference } = run
  const [crash] = findCrashes(events)
  if (crash && events.end[0]?.ending === "crashed")
    return { cause: "start", message: `without any fault, ${describeExit(crash)}` }
  const [probe] = events.probe
  if (probe)
    return {
      cause: "slow",
      id: probe.id,
      message: `${probe.id} was processed only after a restart. To wait longer for it, raise --loss-timeout`,
    }
  const empty = mainSinks(spec).find((sink) => !matches.has(sink))
  if (empty !== undefined && (events.fault.length === 0 || (!spec.profile && hasInputSource(spec)))) {
    const others = matches.size > 0 ? `, and all inputs went to ${formatList([...matches.keys()])}` : ""
    const option =
      { [sinks.results]: "--results", [sinks.log]: "--processed" }[empty] ?? "--output, or name it with --dead-letter"
    return { cause: "empty", message: `${empty} stayed empty${others}. ${recordsHint(run)}. Otherwise check ${option}` }
  }
  const open = spec.expect === "baseline" ? difference : missing[0]?.input
  return (
    open && {
      cause: "slow",
      id: open.id,
      message: `the run ended before it was clear whether ${open.id ?? "an output"} is lost or only late. To wait longer, raise --loss-timeout`,
    }
  )
}

/** The verdict on a run that has ended. */
export function decideVerdict(run: KafkaRunState): KafkaRunVerdict {
  const flaw = findHarnessProblem(run)
  if (flaw) return { checks: {}, undecided: flaw }
  const judged = run.spec.properties.map((property) => [property, ...propertyChecks[property](run)] as const)
  const checks = Object.fromEntries(judged.map(([property, count]) => [property, count]))
  // If the application has exited for good, a slow machine cannot explain the stall, so it needs no rerun.
  const isFact = run.events.end[0]?.ending === "exited"
  const [violation] = judged
    .flatMap(([property, , finding]) =>
      finding ? { ...finding, property, mustRepeat: isLiveness(property) && !isFact } : [],
    )
    .sort((one, other) => compareHarm(one.property, other.property))
  const undecided = violation ? findUndecidedReason(run, violation) : findMissingEvidence(run)
  return undecided ? { checks, undecided } : { checks, violation }
}
