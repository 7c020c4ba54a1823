import type { RunCounts } from "../../engine/random/count/run-counter.ts"
import type { IncidentRun } from "../../incidents/judge/judge-incident.ts"
import type { IncidentTrace } from "../../incidents/report/incident-trace.ts"
import type { ReportedDoubt } from "../../report/report.ts"
import { statesSeenMax } from "../../search/report.ts"
import type { TimedEvent, TimingsReport } from "./outcome.ts"

/** Adds up the timings of an incident into the counts that the report of any random check has. */
export class TimingCounts {
  readonly #events: readonly (Omit<TimedEvent, "impossible" | "withoutEffect"> & {
    impossible: number
    withoutEffect: number
  })[]
  readonly #taken: Map<string, number>
  readonly #checked = new Map<string, number>()
  readonly #reached = new Map<string, number>()
  readonly #states = new Set<number>()
  readonly #timings = { tried: 0, complete: 0, settled: 0 }
  readonly #healed = { runs: 0, steps: 0 }
  #steps = 0
  #depth = 0

  constructor({ incident: { events, steps }, model }: IncidentTrace) {
    this.#taken = new Map(model.actions.map(({ name }) => [name, 0]))
    this.#events = events.map(({ event, number, effect, stepsBefore }, index) => {
      // The report identifies an event by its first step in the settled run, or by its text if it has no step there.
      const hasStep = effect === "happened" && stepsBefore < (events[index + 1]?.stepsBefore ?? steps.length)
      const { action = event, choice = {} } = (hasStep && steps[stepsBefore]) || {}
      return { action, choice, event, number, impossible: 0, withoutEffect: 0 }
    })
  }

  /**
   * Counts one timing. `hashes` are those of its states. A timing is complete if every event was possible, and settled
   * if also no event came before the cluster had settled (`isEarly`).
   */
  add(run: IncidentRun, hashes: readonly number[]): void {
    const count = (counts: Map<string, number>, name: string): unknown => counts.set(name, (counts.get(name) ?? 0) + 1)
    for (const { action } of run.steps) count(this.#taken, action)
    for (const name of run.checked) count(this.#checked, name)
    // A report expects the runs that reached a notice both under `reached` and under `checked`.
    for (const { name } of run.notices) for (const counts of [this.#reached, this.#checked]) count(counts, name)
    for (const hash of hashes) if (this.#states.size < statesSeenMax) this.#states.add(hash)
    for (const [index, event] of this.#events.entries()) {
      const effect = run.events[index]?.effect ?? "impossible"
      if (effect === "impossible") event.impossible += 1
      else if (effect !== "happened") event.withoutEffect += 1
    }
    const isComplete = !run.isCutShort && run.events.every(({ impossible }) => impossible === null)
    this.#timings.tried += 1
    this.#timings.complete += Number(isComplete)
    this.#timings.settled += Number(isComplete && run.events.every(({ isEarly }) => !isEarly))
    this.#healed.runs += Number(!run.isCutShort)
    this.#healed.steps += run.healingSteps
    this.#steps += run.steps.length
    this.#depth = Math.max(this.#depth, run.steps.length + 1)
  }

  totals(): Omit<RunCounts, "isStopped"> {
    const coverage = {
      actions: Object.fromEntries(this.#taken),
      neverEnabled: [],
      goals: Object.fromEntries(this.#reached),
      healed: this.#healed,
    }
    const distinct = this.#states.size
    const isFull = distinct === statesSeenMax
    return {
      runs: this.#timings.tried,
      steps: this.#steps,
      depth: this.#depth,
      distinct,
      isFull,
      reached: this.#reached,
      checked: this.#checked,
      coverage,
    }
  }

  report(): TimingsReport {
    return { ...this.#timings, events: this.#events }
  }
}

/** A pass says nothing about events that no timing has had. */
export function doubtIdleEvents({ tried, events }: TimingsReport): readonly ReportedDoubt[] {
  const hasEffect = events.some(({ impossible, withoutEffect = 0 }) => impossible + withoutEffect < tried)
  return hasEffect || tried === 0
    ? []
    : [{ kind: "noStep", says: "it checked nothing, because no event had an effect" }]
}
