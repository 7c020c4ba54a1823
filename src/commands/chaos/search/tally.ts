import { namedSinks } from "../judge/specification.ts"
import type { Played } from "../run/play.ts"
import type { RunSetup } from "../run/stage.ts"
import type { FaultKind } from "../types.ts"

const zeros = <Name>(names: readonly Name[]): Map<Name, number> => new Map(names.map((name) => [name, 0]))
const raise = <Name>(counts: Map<Name, number>, name: Name, by = 1): void =>
  void counts.set(name, (counts.get(name) ?? 0) + by)

/** The sums over the runs of a check. */
export class Tally {
  runs = 0
  runsWithoutFaults = 0
  readonly checks: Map<string, number>
  readonly fired: Map<FaultKind, number>
  readonly outputs: Map<string, number>
  /** Why each kind was last skipped. */
  readonly causes = new Map<FaultKind, string>()

  constructor(setup: RunSetup) {
    this.checks = zeros(setup.properties)
    this.fired = zeros(setup.kinds)
    this.outputs = zeros([...namedSinks(setup), ...setup.deadLetter])
  }

  get unfired(): readonly FaultKind[] {
    return [...this.fired.keys()].filter((kind) => this.fired.get(kind) === 0)
  }

  add({ checks, fired, standing }: Played): void {
    this.runs += 1
    if (fired.length === 0) this.runsWithoutFaults += 1
    for (const [property, count] of Object.entries(checks)) raise(this.checks, property, count)
    for (const { kind } of fired) raise(this.fired, kind)
    for (const { output } of standing.stored) raise(this.outputs, output.sink)
    for (const { fault, cause } of standing.events.skip) this.causes.set(fault.kind, cause)
  }
}
