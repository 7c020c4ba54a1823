import { type Consumption, consumptionOf } from "./consumption.ts"
import { compared, type Difference } from "./differences.ts"
import type { Events } from "./events.ts"
import { type Ledger, ledgerOf } from "./ledger.ts"
import { type Learnt, regularSinks, type Specification } from "./specification.ts"

/** The events of a run so far, and what follows from them. */
export interface Standing extends Ledger, Consumption {
  readonly events: Events
  readonly spec: Specification
  /** The number of outputs that were compared with the baseline. */
  readonly comparisons: number
  readonly difference: Difference | undefined
}

export function standingOf(events: Events, spec: Specification, ledger = ledgerOf(events, spec)): Standing {
  const consumption = consumptionOf(events, ledger.inputs, spec)
  const [comparisons, difference] =
    spec.learnt?.baseline && events.fed.length > 0 ? compared(events, ledger, consumption, spec) : [0]
  return { events, spec, ...ledger, ...consumption, comparisons, difference }
}

/** The sinks that have every input. */
export function completeSinks({ spec, inputs, excused, sinksOf }: Standing): readonly string[] {
  const due = inputs.filter(({ id, outcome }) => outcome === "accepted" && !excused.has(id))
  return regularSinks(spec).filter((sink) => due.length > 0 && due.every(({ id }) => sinksOf.get(id)?.has(sink)))
}

/** The longest time in which no output came, counted from the first input. */
function longestGapIn({ events, stored }: Standing): number {
  const times = [...events.input.slice(0, 1), ...stored.map(({ output }) => output)]
    .map(({ at }) => at)
    .filter((at) => at <= (events.end[0]?.at ?? at))
  return times.reduce((most, at, index) => Math.max(most, at - (times[index - 1] ?? at)), 0)
}

export const learntFrom = (run: Standing): Learnt => ({
  inputCount: run.inputs.length,
  rejected: new Set(run.inputs.filter(({ outcome }) => outcome === "rejected").map(({ id }) => id)),
  links: new Map([...run.matches].map(([sink, { links }]) => [sink, links])),
  complete: completeSinks(run),
  failureCount: run.failureCount,
  longestGap: longestGapIn(run),
})
