import type { FaultKindOf, FinishedRun, PropertyOf, SearchSetup } from "./finished-run.ts"

const zeros = <Name>(names: readonly Name[]): Map<Name, number> => new Map(names.map((name) => [name, 0]))
const increment = <Name>(counts: Map<Name, number>, name: Name, by = 1): void => {
  counts.set(name, (counts.get(name) ?? 0) + by)
}

/** The sums over the runs of a check. */
export class RunTotals<Run extends FinishedRun> {
  runs = 0
  runsWithoutFaults = 0
  longestDelay = 0
  readonly checks: Map<PropertyOf<Run>, number>
  readonly fired: Map<FaultKindOf<Run>, number>
  /** For each fault type, why it was skipped the last time. */
  readonly causes = new Map<FaultKindOf<Run>, string>()

  constructor(setup: SearchSetup<Run>) {
    this.checks = zeros(setup.properties)
    this.fired = zeros(setup.kinds)
  }

  get unfired(): readonly FaultKindOf<Run>[] {
    return [...this.fired.keys()].filter((kind) => this.fired.get(kind) === 0)
  }

  add({ checks, fired, skipped, longestDelay }: Run): void {
    this.longestDelay = Math.max(this.longestDelay, longestDelay)
    this.runs += 1
    if (fired.length === 0) this.runsWithoutFaults += 1
    for (const [property, count] of Object.entries(checks)) increment(this.checks, property, count)
    for (const { kind } of fired) increment(this.fired, kind)
    for (const { fault, cause } of skipped) this.causes.set(fault.kind, cause)
  }
}
