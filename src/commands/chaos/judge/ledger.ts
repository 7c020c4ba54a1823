import { cached, groupBy } from "../../../support/collections.ts"
import { type Events, type RunEvent, sinks } from "./events.ts"
import { type Matches, matchesOf, type NameIndex, nameIndexOf } from "./matching.ts"
import { isDeadLetter, isJudged, regularSinks, requiredSinks, type Specification } from "./specification.ts"

export type Input = RunEvent<"input">

/** An output with the ids of its inputs. It has none if nobody sent it. */
export interface Appearance {
  readonly output: RunEvent<"output">
  readonly ids: readonly string[]
}

/** An input, and the sinks that it should have reached. */
export interface Gap {
  readonly input: Input
  readonly sinks: readonly string[]
}

/** What was sent and what has appeared. */
export interface Ledger {
  /** Each with its latest outcome. */
  readonly inputs: readonly Input[]
  /** All that ever appeared, also in topics that are not judged. */
  readonly history: readonly Appearance[]
  /** What the judged sinks hold now. */
  readonly stored: readonly Appearance[]
  readonly matches: ReadonlyMap<string, Matches>
  /** For each id, the judged sinks that hold it. */
  readonly sinksOf: ReadonlyMap<string, ReadonlySet<string>>
  /** The inputs that need no regular output: those that always fail, those that compaction has removed, and dead letters. */
  readonly excused: ReadonlySet<string>
  /** The number of dead letters. Duplicates count once, if they name their input. */
  readonly failureCount: number
  readonly missing: readonly Gap[]
}

function sinksLacking(
  input: Input,
  { sinksOf, matches }: Pick<Ledger, "sinksOf" | "matches">,
  spec: Specification,
): readonly string[] | undefined {
  const has = sinksOf.get(input.id)
  const required = requiredSinks(spec)
  const isAccepted = input.outcome === "accepted"
  if (has === undefined) return isAccepted ? (required.length > 0 ? required : regularSinks(spec)) : undefined
  // A request that failed may have no effect, but not half of it.
  if (has.has(sinks.reports) || !(isAccepted || required.some((sink) => has.has(sink)))) return undefined
  const lacking = required.filter(
    (sink) => !has.has(sink) && (isAccepted || matches.get(sink)?.canTrace(input) !== false),
  )
  return lacking.length > 0 ? lacking : undefined
}

/** A sink that only faults bring into use is one for failures, whatever its name. */
export const isForFailures = (spec: Specification, sink: string): boolean =>
  isDeadLetter(spec, sink) || spec.learnt?.links.has(sink) === false

const matchesBySink = ({ output }: Events, index: NameIndex, { learnt, idField }: Specification): Ledger["matches"] =>
  new Map(
    [...groupBy(output, ({ sink }) => sink)].map(([sink, outputs]) => [
      sink,
      matchesOf(outputs, index, learnt?.links.get(sink), idField),
    ]),
  )

export function ledgerOf(events: Events, spec: Specification): Ledger {
  const inputs = new Map(events.input.map((input) => [input.id, input]))
  const reported = [...new Set(events.report.map(({ id }) => id))].filter((id) => !inputs.has(id))
  const ofInputs = nameIndexOf([...inputs.values()])
  const ofReports = nameIndexOf(reported.map((id) => ({ id, names: [] })))
  // An output can be both the result of an input, and a record that the application reports under an id of its own.
  const all = [ofInputs, ofReports].filter(({ size }) => size > 0).map((index) => matchesBySink(events, index, spec))
  const [matches = matchesBySink(events, ofInputs, spec)] = all
  const history = events.output.map((output) => ({
    output,
    ids: all.flatMap((some) => some.get(output.sink)?.idsOf(output) ?? []),
  }))
  const removed = new Map(events.removal.map(({ sink, slot, number }) => [`${sink} ${slot}`, number]))
  const judged = new Set([...matches.keys()].filter((sink) => isJudged(spec, sink)))
  const stored = history.filter(
    ({ output: { sink, slot, number } }) => judged.has(sink) && number > (removed.get(`${sink} ${slot}`) ?? -1),
  )
  const sinksOf = new Map<string, Set<string>>()
  for (const { output, ids } of stored)
    for (const id of ids) cached(sinksOf, id, () => new Set<string>()).add(output.sink)
  const forFailures = [...judged].filter((sink) => isForFailures(spec, sink))
  const failures = stored.filter(({ output }) => forFailures.includes(output.sink))
  const failureCount = new Set(failures.map(({ output, ids }) => ids.join() || output)).size
  const excused = new Set([
    ...events.work.flatMap(({ id, fault }) =>
      fault === "poison" ? (ofInputs.get(id) ?? []).map((one) => one.id) : [],
    ),
    ...events.cleaned.map(({ id }) => id),
    ...failures.flatMap(({ ids }) => ids),
  ])
  const missing = [...inputs.values()].flatMap((input) => {
    const lacking = excused.has(input.id) ? undefined : sinksLacking(input, { sinksOf, matches }, spec)
    return lacking ? { input, sinks: lacking } : []
  })
  return { inputs: [...inputs.values()], history, stored, matches, sinksOf, excused, failureCount, missing }
}
