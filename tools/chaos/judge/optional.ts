import { formatCount } from "../../../src/support/text.ts"
import { describeExit, formatSeconds, isFatalExit } from "../core/events.ts"
import type { ApplicationProperty, FaultKind, OptionalPropertyFinding } from "../types.ts"
import { listRejectedCommits, listUncommitted } from "./commits.ts"
import { findCrashes, type KafkaRunEvent } from "./events.ts"
import { propertyChecks } from "./properties.ts"
import type { KafkaRunState } from "./run-state.ts"

/*
 * Judges a run that has passed by the properties that are not enabled, so that a pass can say what it saw.
 * `violated` and `expected` mean that the property's own check fails on these very events. Nothing here changes a
 * verdict.
 */

export interface KafkaObservation extends Pick<OptionalPropertyFinding, "property" | "outcome" | "says" | "after"> {
  /** The instance that has crashed. */
  readonly instance?: string
}

type Observer = (run: KafkaRunState, property: ApplicationProperty) => readonly KafkaObservation[]

const listFaults = ({ events }: KafkaRunState): readonly FaultKind[] => events.fault.map(({ fault }) => fault.kind)

/** For a property whose check needs nothing but the records of the run. */
const observeRecords: Observer = (run, property) => {
  const [, finding] = propertyChecks[property](run)
  return finding ? [{ property, outcome: "violated", says: finding.message, after: listFaults(run) }] : []
}

/** Generated inputs repeat their keys only if `order` is enabled. */
const observeOrder: Observer = (run, property) => {
  const [checks] = propertyChecks[property](run)
  if (checks > 0) return observeRecords(run, property)
  return [{ property, outcome: "unjudged", says: "there were no records with the same key to compare", after: [] }]
}

/** An exit is a correct reaction to a record that fails. `fail` hits only one instance, and `poison` each one. */
function isExpectedCrash(
  { events }: KafkaRunState,
  crash: KafkaRunEvent<"exit">,
  lastFault: KafkaRunEvent<"fault"> | undefined,
): boolean {
  if (lastFault === undefined || isFatalExit(crash)) return false
  const wasRunning = events.start.some(
    ({ instance, number }) => instance === crash.instance && number < lastFault.number,
  )
  return lastFault.fault.kind === "poison" || (lastFault.fault.kind === "fail" && wasRunning)
}

const observeCrashes: Observer = (run, property) => {
  const { events } = run
  const crashes = new Set([...findCrashes(events), ...events.exit.filter(isFatalExit)])
  return [...crashes].map((crash) => {
    const lastFault = events.fault.findLast(({ number }) => number < crash.number)
    return {
      property,
      outcome: isExpectedCrash(run, crash, lastFault) ? "expected" : "violated",
      says: describeExit(crash),
      after: lastFault ? [lastFault.fault.kind] : [],
      instance: crash.instance,
    }
  })
}

/**
 * If `commits-catch-up` were enabled, the run would have waited longer for its commits. So missing commits are at most
 * a suspicion.
 */
const observeCommits: Observer = (run, property) => {
  const { events } = run
  const [wait] = events.commitWait
  const uncommitted = listUncommitted(run, (wait ?? events.end[0])?.number ?? 0)
  if (uncommitted.length === 0) return []
  if (wait === undefined || events.fault.length === 0)
    return [{ property, outcome: "unjudged", says: "they ended before all inputs were committed", after: [] }]
  const rejected = listRejectedCommits(events)
  const lag = `${formatCount(uncommitted.length, "input")} stayed uncommitted for ${formatSeconds(wait.seconds)} after all were processed`
  const errors = rejected[0]
    ? `. Before that, ${formatCount(rejected.length, "commit")} failed, first with ${rejected[0].error}`
    : ""
  return [{ property, outcome: "suspected", says: lag + errors, after: listFaults(run) }]
}

/** `same-as-baseline` is absent, because it needs runs with other inputs. A note of the report names it. */
const observers: readonly (readonly [ApplicationProperty, Observer])[] = [
  ["order", observeOrder],
  ["clean-rebalance", observeRecords],
  ["exactly-once", observeRecords],
  ["commits-catch-up", observeCommits],
  ["never-crashes", observeCrashes],
]

export const observeOptionalProperties = (run: KafkaRunState): readonly KafkaObservation[] =>
  observers.flatMap(([property, observe]) => (run.spec.properties.includes(property) ? [] : observe(run, property)))
