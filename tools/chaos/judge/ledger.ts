import { cached, groupBy } from "../../../src/support/collections.ts"
import type { MatchedOutput } from "./events.ts"
import { type KafkaRunEvent, type KafkaRunEvents, sinks } from "./events.ts"
import { buildIdIndex, type InputIdIndex, matchOutputs, type SinkMatches } from "./matching.ts"
import { isCheckedSink, isDeadLetter, type RunSpecification, regularSinks, requiredSinks } from "./specification.ts"

/*
 * Sets the inputs of a run against its outputs: which sinks each input has reached, and which inputs are still missing.
 */

export type InputRecordEvent = KafkaRunEvent<"input">

/** An input, and the sinks that it should have reached. */
export interface MissingInput {
  readonly input: InputRecordEvent
  readonly sinks: readonly string[]
}

/** What was sent and what has appeared. */
export interface RecordLedger {
  /** Each with its latest outcome. */
  readonly inputs: readonly InputRecordEvent[]
  /** All that ever appeared, also in topics that are not judged. */
  readonly history: readonly MatchedOutput[]
  /** What the judged sinks hold now. */
  readonly stored: readonly MatchedOutput[]
  readonly matches: ReadonlyMap<string, SinkMatches>
  /** For each id, the judged sinks that hold it. */
  readonly sinksOf: ReadonlyMap<string, ReadonlySet<string>>
  /**
   * The inputs that need no regular output: those that always fail, those that compaction has removed, and dead
   * letters.
   */
  readonly exempt: ReadonlySet<string>
  /** The number of dead letters. Duplicates count once, if they name their input. */
  readonly failureCount: number
  readonly missing: readonly MissingInput[]
}

/**
 * The sinks that an input still has to reach, or undefined if it is not missing. If no sink is required, any one will
 * do. So will the application's own report that it has processed the input.
 */
function findMissingSinks(
  input: InputRecordEvent,
  { sinksOf, matches }: Pick<RecordLedger, "sinksOf" | "matches">,
  spec: RunSpecification,
): readonly string[] | undefined {
  const has = sinksOf.get(input.id)
  const required = requiredSinks(spec)
  const isAccepted = input.outcome === "accepted"
  if (has === undefined) return isAccepted ? (required.length > 0 ? required : regularSinks(spec)) : undefined
  // A failed HTTP request may reach no sink at all. But if it has reached one required sink, it must reach the others.
  if (has.has(sinks.reports) || !(isAccepted || required.some((sink) => has.has(sink)))) return undefined
  const lacking = required.filter(
    (sink) => !has.has(sink) && (isAccepted || matches.get(sink)?.canTrace(input) !== false),
  )
  return lacking.length > 0 ? lacking : undefined
}

/** Whether a sink holds failed records: it is a dead-letter topic, or it got no output in the runs without faults. */
export const isForFailures = (spec: RunSpecification, sink: string): boolean =>
  isDeadLetter(spec, sink) || spec.profile?.links.has(sink) === false

const matchesBySink = (
  { output }: KafkaRunEvents,
  index: InputIdIndex,
  { profile, idField }: RunSpecification,
): RecordLedger["matches"] =>
  new Map(
    [...groupBy(output, ({ sink }) => sink)].map(([sink, outputs]) => [
      sink,
      matchOutputs(outputs, index, profile?.links.get(sink), idField),
    ]),
  )

export function buildLedger(events: KafkaRunEvents, spec: RunSpecification): RecordLedger {
  const inputs = new Map(events.input.map((input) => [input.id, input]))
  const reported = [...new Set(events.report.map(({ id }) => id))].filter((id) => !inputs.has(id))
  const ofInputs = buildIdIndex([...inputs.values()])
  const ofReports = buildIdIndex(reported.map((id) => ({ id, names: [] })))
  // An output can be both the result of an input, and a record that the application reports under an id of its own.
  const all = [ofInputs, ofReports].filter(({ size }) => size > 0).map((index) => matchesBySink(events, index, spec))
  const [matches = matchesBySink(events, ofInputs, spec)] = all
  // If the application writes to its input topic, reading that topic returns the inputs too.
  const places = new Set([...inputs.values()].map(({ place }) => `${place?.partition} ${place?.offset}`))
  const written = events.output.filter(({ place }) => !place || !places.has(`${place.partition} ${place.offset}`))
  const history = written.map((output) => ({
    output,
    ids: all.flatMap((some) => some.get(output.sink)?.idsOf(output) ?? []),
  }))
  const removed = new Map(events.removal.map(({ sink, slot, number }) => [`${sink} ${slot}`, number]))
  const judged = new Set([...matches.keys()].filter((sink) => isCheckedSink(spec, sink)))
  const stored = history.filter(
    ({ output: { sink, slot, number } }) => judged.has(sink) && number > (removed.get(`${sink} ${slot}`) ?? -1),
  )
  const sinksOf = new Map<string, Set<string>>()
  for (const { output, ids } of stored)
    for (const id of ids) cached(sinksOf, id, () => new Set<string>()).add(output.sink)
  const forFailures = [...judged].filter((sink) => isForFailures(spec, sink))
  const failures = stored.filter(({ output }) => forFailures.includes(output.sink))
  const failureCount = new Set(failures.map(({ output, ids }) => ids.join() || output)).size
  const exempt = new Set([
    ...events.work.flatMap(({ id, fault }) =>
      fault === "poison" ? (ofInputs.get(id) ?? []).map((one) => one.id) : [],
    ),
    ...events.cleaned.map(({ id }) => id),
    ...failures.flatMap(({ ids }) => ids),
  ])
  const missing = [...inputs.values()].flatMap((input) => {
    const lacking = exempt.has(input.id) ? undefined : findMissingSinks(input, { sinksOf, matches }, spec)
    return lacking ? { input, sinks: lacking } : []
  })
  return { inputs: [...inputs.values()], history, stored, matches, sinksOf, exempt, failureCount, missing }
}

/** Whether the application has gone on to later inputs of the same partition. */
export function isOvertaken({ inputs, sinksOf }: RecordLedger, id: string): boolean {
  const partition = inputs.find((input) => input.id === id)?.place?.partition
  const last = inputs.findLast(({ place }) => place && place.partition === partition)
  return last !== undefined && sinksOf.has(last.id) && !sinksOf.has(id)
}

/**
 * A record such as a heartbeat, which the application has written to its own input, and which is no retry of an input.
 */
export const isOwnInput = ({ input }: RunSpecification, { output, ids }: MatchedOutput): boolean =>
  ids.length === 0 && input.includes(output.sink)
