import { groupBy } from "../../../src/support/collections.ts"
import { type ConsumerProgress, computeConsumerProgress } from "./consumption.ts"
import { type BaselineDifference, compareWithBaseline } from "./differences.ts"
import type { KafkaRunEvents } from "./events.ts"
import { buildLedger, type RecordLedger } from "./ledger.ts"
import type { ApplicationProfile } from "./profile.ts"
import { type RunSpecification, regularSinks } from "./specification.ts"

/** The events of a run so far, and what follows from them. */
export interface KafkaRunState extends RecordLedger, ConsumerProgress {
  readonly events: KafkaRunEvents
  readonly spec: RunSpecification
  /** The number of outputs that were compared with the baseline. */
  readonly comparisons: number
  readonly difference: BaselineDifference | undefined
}

export function computeRunState(
  events: KafkaRunEvents,
  spec: RunSpecification,
  ledger = buildLedger(events, spec),
): KafkaRunState {
  const consumption = computeConsumerProgress(events, ledger, spec)
  const [comparisons, difference] =
    spec.profile?.baseline && events.inputEnded.length > 0
      ? compareWithBaseline(events, ledger, consumption, spec)
      : [0]
  return { events, spec, ...ledger, ...consumption, comparisons, difference }
}

/** The sinks that have every input. */
export function completeSinks({ spec, inputs, exempt, sinksOf }: KafkaRunState): readonly string[] {
  const due = inputs.filter(({ id, outcome }) => outcome === "accepted" && !exempt.has(id))
  return regularSinks(spec).filter((sink) => due.length > 0 && due.every(({ id }) => sinksOf.get(id)?.has(sink)))
}

/** The longest time in which no output came, counted from the first input. */
function findLongestGap({ events, stored }: KafkaRunState): number {
  const times = [...events.input.slice(0, 1), ...stored.map(({ output }) => output)]
    .map(({ at }) => at)
    .filter((at) => at <= (events.end[0]?.at ?? at))
  return times.reduce((most, at, index) => Math.max(most, at - (times[index - 1] ?? at)), 0)
}

/** The longest time between two commits of one partition. Undefined if no partition was committed twice. */
function findLongestCommitGap({ commit }: KafkaRunEvents): number | undefined {
  const gaps = [...groupBy(commit, ({ partition }) => partition).values()].flatMap((same) =>
    same.slice(1).map(({ at }, index) => at - (same[index]?.at ?? at)),
  )
  return gaps.length > 0 ? gaps.reduce((most, gap) => Math.max(most, gap)) : undefined
}

export const learnProfile = (run: KafkaRunState): ApplicationProfile => ({
  inputCount: run.inputs.length,
  rejected: new Set(run.inputs.filter(({ outcome }) => outcome === "rejected").map(({ id }) => id)),
  links: new Map([...run.matches].map(([sink, { links }]) => [sink, links])),
  complete: completeSinks(run),
  failureCount: run.failureCount,
  longestGap: findLongestGap(run),
  longestCommitGap: findLongestCommitGap(run.events),
  pollsOffsets: run.events.atWork.some(({ isPolling }) => isPolling),
})
