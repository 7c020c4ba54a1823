// A `FairGraph` over the edges that the kernel logged during the search (parts/edge-log.ts). With it, the liveness
// check need not find all transitions and store all states a second time.

import type { HealingMode } from "../healing.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { FairEdge, FairGraph } from "./fair-graph.ts"
import type { EdgeLog } from "./parts/edge-log.ts"

/**
 * An edge that looks up its step on first use. The log omits steps, because only cycles and counterexamples need them.
 */
class RecordedEdge implements FairEdge {
  readonly to: number
  readonly #from: number
  readonly #ordinal: number
  readonly #listSteps: (state: number) => readonly number[]
  #step = -1

  constructor(from: number, ordinal: number, to: number, listSteps: (state: number) => readonly number[]) {
    this.to = to
    this.#from = from
    this.#ordinal = ordinal
    this.#listSteps = listSteps
  }

  get step(): number {
    if (this.#step < 0) this.#step = this.#listSteps(this.#from)[this.#ordinal] as number
    return this.#step
  }
}

/** The graph of a search that has expanded all its states. An index is the number of a state. */
export function newRecordedGraph<S extends object>(
  { transitions }: RowModel<S>,
  log: EdgeLog,
  rowOf: (state: number) => Int32Array,
  { faultsStay }: HealingMode,
  fair: readonly number[],
): FairGraph {
  const starts = log.starts.all
  const targets = log.targets.all
  let visits = 0
  let last = { state: -1, steps: [] as number[] }

  function listSteps(state: number): readonly number[] {
    if (last.state === state) return last.steps
    last = { state, steps: [] }
    const count = transitions.find(rowOf(state), fair)
    for (let ordinal = 0; ordinal < count; ordinal += 1)
      last.steps.push(transitions.stepNumbers.all[transitions.found.all[ordinal] as number] as number)
    return last.steps
  }

  function edges(state: number): readonly FairEdge[] {
    visits += 1
    const found: FairEdge[] = []
    let ordinal = 0
    for (let at = starts[state] as number; at < (starts[state + 1] as number); at += 1) {
      const target = targets[at] as number
      // The log stores the target of a repair as its complement. Repairs do not run if the faults stay.
      if (target < 0 && faultsStay) continue
      const to = target < 0 ? ~target : target
      if (to !== state) found.push(new RecordedEdge(state, ordinal, to, listSteps))
      ordinal += 1
    }
    return found
  }

  // `count` serves the progress report and the limit on states. So it counts the visits so far, and not all states of the log.
  return { edges, row: rowOf, count: () => Math.min(visits, log.stateCount), bytes: () => log.bytes() }
}
