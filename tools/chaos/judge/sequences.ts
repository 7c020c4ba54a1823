import { groupBy } from "../../../src/support/collections.ts"
import { inputField, signatureOf } from "./baseline.ts"
import { formatContent } from "./differences.ts"
import type { MatchedOutput } from "./events.ts"
import { findCrashes, type KafkaRunEvent, type KafkaRunEvents, listUsed, sinks } from "./events.ts"
import type { KafkaRunState } from "./run-state.ts"
import { inferenceOf, isEvidence } from "./specification.ts"

/* The properties about the order and the number of outputs. */

/** What went wrong, and the record that shows it. */
export interface RecordFinding {
  readonly message: string
  readonly id?: string | undefined
  /** In a reordering, the later record that came first. */
  readonly overtakenBy?: string
}

/** On how many records a property was checked, and the first that violates it. */
export type RecordCheckResult = readonly [checks: number, finding?: RecordFinding | undefined]

const pairWithIds = (
  all: readonly MatchedOutput[],
): readonly { readonly id: string; readonly output: KafkaRunEvent<"output"> }[] =>
  all.flatMap(({ output, ids }) => ids.map((id) => ({ id, output })))

function reportCounts({ report }: KafkaRunEvents): (what: KafkaRunEvent<"report">["what"], id: string) => number {
  const groups = groupBy(report, ({ what, id }) => `${what} ${id}`)
  return (what, id) => groups.get(`${what} ${id}`)?.length ?? 0
}

/**
 * Within one output partition or other sink, records with the same key must first appear in the order in which they
 * were sent. A record that the application made itself counts only if it was sent once, and acknowledged.
 */
export function checkOrder({ events, spec, inputs, stored }: KafkaRunState): RecordCheckResult {
  // An application that retries through a topic gives up the order on purpose.
  const isRequeued = listUsed(events, "writes").some((topic) => listUsed(events, "reads").includes(topic))
  if (isRequeued && inferenceOf(spec, "order")) return [0]
  const count = reportCounts(events)
  const byId = new Map(inputs.map((input) => [input.id, input]))
  const ranks = new Map([...new Set([...inputs, ...events.report].map(({ id }) => id))].map((id, rank) => [id, rank]))
  // Here a `lane` is a set of records that must stay in order: those with one input topic, key and output partition.
  const keyed = pairWithIds(stored).flatMap(({ id, output }) => {
    const input = byId.get(id)
    const wasSentOnce = !input && count("sent", id) === 1 && count("acknowledged", id) > 0
    const key = wasSentOnce ? output.key : (input?.key ?? null)
    // The rows of a query have no order.
    return key === null || output.sink === sinks.results
      ? []
      : { id, lane: `${output.place?.partition ?? output.sink} ${input?.topic} ${key}` }
  })
  const steps = [...groupBy(keyed, ({ lane }) => lane).values()].flatMap((same) =>
    [...new Set(same.map(({ id }) => id))].map((id, at, ids) => ({ id, before: ids[at - 1] ?? id })).slice(1),
  )
  const late = steps.find(({ id, before }) => (ranks.get(id) ?? 0) < (ranks.get(before) ?? 0))
  return [
    steps.length,
    late && {
      id: late.id,
      overtakenBy: late.before,
      message: `${late.id} comes after ${late.before}, which has the same key and was sent later`,
    },
  ]
}

/** Equal outputs. More than `allowed` of them are duplicates. */
interface EqualOutputs {
  readonly id: string | undefined
  readonly same: readonly [Pick<MatchedOutput, "output">, ...Pick<MatchedOutput, "output">[]]
  readonly allowed: number
}

/**
 * Groups the outputs of each sink by their input. With a baseline, it groups them by their values in the compared
 * `fields`, and allows as many as the baseline has. `hasCounts` says that those numbers are stable, and `isTable` that
 * only the last value of a key counts.
 */
function groupEqualOutputs({ events, spec, inputs, stored }: KafkaRunState): readonly EqualOutputs[] {
  if (spec.expect === "baseline")
    return (spec.profile?.baseline ?? []).flatMap(({ sink, outputs, fields, hasCounts, isTable }) => {
      // With fewer inputs, different outputs can become equal.
      if (events.cleaned.length > 0 && !fields.includes(inputField)) return []
      const expected = groupBy(outputs, (one) => signatureOf(one, fields))
      const found = groupBy(
        stored.filter(({ output }) => (hasCounts || isTable) && output.sink === sink),
        (one) => signatureOf(one, fields),
      )
      return [...found].map(([signature, same]) => ({
        id: same[0].ids[0],
        same,
        // In a table, a duplicate shows in the last value.
        allowed: isTable ? same.length : (expected.get(signature)?.length ?? 1),
      }))
    })
  const count = reportCounts(events)
  const ids = new Set(inputs.map(({ id }) => id))
  const pairs = pairWithIds(stored).filter(({ output }) => isEvidence(spec, output.sink))
  return [...groupBy(pairs, ({ id, output }) => `${output.sink} ${id}`).values()].map((same) => {
    const [{ id }] = same
    // A producer that starts again may send its records again.
    return { id, same, allowed: ids.has(id) ? 1 : Math.max(count("sent", id), count("acknowledged", id), 1) }
  })
}

const nameOf = ({ id, same }: EqualOutputs): string => id ?? `the output with ${formatContent(same[0].output)}`

export function checkExactlyOnce(run: KafkaRunState): RecordCheckResult {
  const copies = inferenceOf(run.spec, "exactly-once")?.copies
  const all = groupEqualOutputs(run).flatMap((one) => {
    const times = copies ? copies.get(one.same[0].output.sink) : 1
    return times === undefined ? [] : { ...one, allowed: times * one.allowed }
  })
  const many = all.find(({ same, allowed }) => same.length > allowed)
  const sink = many?.same[0].output.sink
  return [
    all.length,
    many && {
      id: many.id,
      message: `${nameOf(many)} ${sink === sinks.reports ? "was processed" : `is in ${sink}`} ${many.same.length} times`,
    },
  ]
}

/** The number of the first event that was worse than a graceful shutdown or a joining instance. */
function findFirstFailure({ events, spec }: KafkaRunState): number {
  const failures = [
    events.fault.find(({ fault }) => !spec.cleanKinds.includes(fault.kind)),
    // On a busy machine, a session can expire without any fault.
    events.error.find(({ error }) => error === "UNKNOWN_MEMBER_ID" || error === "FENCED_MEMBER_EPOCH"),
    events.note.find(({ isFailure }) => isFailure),
    findCrashes(events)[0],
    events.probe[0],
  ]
  return Math.min(...failures.flatMap((one) => one?.number ?? []))
}

/**
 * Violated by a duplicate that appeared before the first real failure. It counts the faults before that as its checks.
 */
export function checkCleanRebalance(run: KafkaRunState): RecordCheckResult {
  if (run.inputs.length === 0) return [0]
  const end = findFirstFailure(run)
  // `same[allowed]` is the first output beyond the allowed number, and so the first duplicate.
  const many = groupEqualOutputs(run).find(({ same, allowed }) => (same[allowed]?.output.number ?? end) < end)
  return [
    run.events.fault.filter(({ number }) => number < end).length,
    many && { id: many.id, message: `${nameOf(many)} was processed again, although nothing had failed` },
  ]
}
