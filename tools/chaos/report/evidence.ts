import { decide } from "../../../src/report/decide.ts"
import { isFatalExit } from "../core/events.ts"
import { buildEvidence, buildFailure, type RunDescription } from "../core/evidence.ts"
import { isLiveness } from "../harm.ts"
import { listUsed } from "../judge/events.ts"
import { isNumeric } from "../judge/fields.ts"
import { buildIdIndex } from "../judge/matching.ts"
import { acceptsAnyOutput, inferenceOf } from "../judge/specification.ts"
import type { ApplicationViolation } from "../judge/verdict.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"
import type { ApplicationFailure, PlanReport, RunEvidence, RunLogLine } from "../types.ts"
import { findCause } from "./cause.ts"
import { buildEntries } from "./entries.ts"
import { suggestFix } from "./fixes.ts"
import type { RecordTrace } from "./trace.ts"
import { traceRecord } from "./trace.ts"

/* Describes a run on Kafka for `core/evidence.ts`, which builds its timeline and its log excerpt. */

/** An error bears on a failure if its instance crashed, or had the record at the time. In a stall, any error may. */
function mayExplain({ run: { events }, property, fetches, taken }: RecordTrace, { source, at }: RunLogLine): boolean {
  if (events.exit.some((one) => one.instance === source && (!one.isRequested || isFatalExit(one)))) return true
  if (at > (events.end[0]?.at ?? at)) return false
  return isLiveness(property) || [...fetches, taken].some((one) => one?.instance === source && one.at <= at)
}

/** Tells whether a line names the affected record. */
function createRecordMatcher({ runState, violation, undecided }: FinishedKafkaRun): (line: string) => boolean {
  const id = (violation ?? undecided)?.id
  const own = [...buildIdIndex(runState.inputs)]
    .filter(([, inputs]) => inputs.some((one) => one.id === id))
    .map(([text]) => text)
  const place = runState.inputs.find((input) => input.id === id)?.place
  // Spring logs a record as orders-0@1. Very short names are left out, because they would match by chance.
  const names = [id ?? [], own, place ? `${place.partition}@${place.offset}` : []]
    .flat()
    .filter((name) => name.length > (isNumeric(name) ? 3 : 1))
  return (line) => names.some((name) => line.includes(name) && line.split(/[^\w@-]+/).includes(name))
}

function describeRun(result: FinishedKafkaRun): RunDescription {
  const { runState, violation, undecided, log, brokers } = result
  const { events } = runState
  const trace = violation && traceRecord(runState, violation)
  const record = (violation ?? undecided)?.id
  const ids = [record, trace?.partner].filter((id) => id !== undefined)
  const ending = events.end[0]?.ending
  const hasEnded = ending === "exited" || ending === "crashed" || ending === "crash-loop"
  return {
    log,
    violation,
    entries: buildEntries(runState, ids, trace?.property === "at-least-once" || trace?.property === "same-as-baseline"),
    names: createRecordMatcher(result),
    mayExplain: trace && ((line) => mayExplain(trace, line)),
    record,
    isStuck: !violation || hasEnded,
    firstFaultAt: events.fault[0]?.at ?? 0,
    endedAt: events.end[0]?.at ?? 0,
    seconds: Math.max(
      ...[events.end[0], events.exit.at(-1), events.output.at(-1), log.lines.at(-1)].map((one) => one?.at ?? 0),
    ),
    lanes: [
      ...events.start.map(({ instance }) => instance),
      ...Array.from({ length: brokers }, (_, index) => `broker ${index + 1}`),
      ...listUsed(events, "calls").filter((name) => name !== "work"),
    ],
  }
}

export const buildKafkaEvidence = (result: FinishedKafkaRun): RunEvidence => buildEvidence(describeRun(result))

/** The option that turns off a check which the user has not asked for. */
function findRelaxingOption({ run: { spec, sinksOf }, property, id = "" }: RecordTrace): string | undefined {
  if (inferenceOf(spec, property)) return `--skip-property ${property}`
  const isPartial = property === "at-least-once" && sinksOf.has(id)
  return isPartial && spec.expect === undefined && acceptsAnyOutput(spec) ? "--expect any-output" : undefined
}

export function buildKafkaFailure(result: FinishedKafkaRun, violation: ApplicationViolation): ApplicationFailure {
  const trace = traceRecord(result.runState, violation)
  return {
    ...buildFailure(describeRun(result), violation, suggestFix(trace)),
    cause: findCause(trace, result.partitions),
    accept: findRelaxingOption(trace),
  }
}

export function reportOnRun(result: FinishedKafkaRun): PlanReport {
  const { fired, checks, violation, undecided } = result
  const findings = violation ? [buildKafkaFailure(result, violation)] : []
  const doubts = undecided ? [{ kind: undecided.cause, says: undecided.message }] : []
  return {
    ...decide({ faults: "given", findings, doubts }),
    fired,
    checks,
    ...(undecided && { reason: undecided.message, ...buildKafkaEvidence(result) }),
  }
}
