// Heals one state: without further faults or workload, it takes steps until none changes anything, and the system has then
// settled. The order is the fair schedule, in which the step that has waited longest comes first. ../healing.ts does this
// for plain states, and this file for rows. liveness.ts heals the first states of a search, to find a violation of an
// `afterHealing` property, which must hold in the settled state, long before all states are known.

import { runSchedule } from "../fair-schedule.ts"
import type { ComponentValues } from "../memo/catalogue.ts"
import { IntList } from "../memo/int-list.ts"
import { PairMap } from "../memo/pair-map.ts"
import { withSlots } from "../memo/row-capacity.ts"
import type { RowModel } from "../memo/row-model.ts"
import { applyTransition } from "./parts/path.ts"

export interface HealedRow {
  /** Valid until the next run. */
  readonly row: Int32Array
  /** The numbers of the steps. */
  readonly steps: readonly number[]
  /** False if the schedule was still taking steps at its limit. */
  readonly settled: boolean
}

/** The cache begins again at this size, which is about 30 MB with its table. */
const cachedWordsMax = 2 ** 21

/**
 * Returns a function that heals a row in at most `stepsMax` steps. It is quick, but follows only one of many fair runs.
 * `fair` has the memo's queries for the actions that may run during healing: those of the protocol and, unless the faults
 * are to stay, the repairs.
 *
 * Runs from different states soon meet, so the transitions of a state are cached by its 64-bit hash. No proof rests on that
 * hash: a violation is replayed, and all fair runs are checked without it.
 */
export function newRowHealer<S extends object>(
  rowModel: RowModel<S>,
  stepsMax: number,
  fair: readonly number[],
): (from: Int32Array) => HealedRow {
  const { transitions, catalogue } = rowModel
  const stepOf = (transition: number): number => transitions.stepNumbers.all[transition] as number
  /** For each state: the number of its transitions, and then these. The map has the index of the first one. */
  const cache = new IntList()
  const byHash = new PairMap()
  const enabled: number[] = []
  let row: Int32Array = new Int32Array(0)
  let low = 0
  let high = 0

  function lookUp(): number {
    const count = transitions.find(row, fair)
    cache.add(count)
    byHash.set(low, high, cache.length)
    for (let at = 0; at < count; at += 1) cache.add(transitions.found.all[at] as number)
    return cache.length - count
  }

  function possible(): readonly number[] {
    const first = byHash.get(low, high) || lookUp()
    enabled.length = cache.all[first - 1] as number
    for (let at = 0; at < enabled.length; at += 1) enabled[at] = cache.all[first + at] as number
    return enabled
  }

  /** Adds or removes the hashes of the components that a transition writes. */
  function toggleHashes(transition: number): void {
    const { from, written } = transitions
    for (let at = from.all[transition] as number; at < (from.all[transition + 1] as number); at += 2) {
      const slot = written.all[at] as number
      const values = catalogue.slots[slot] as ComponentValues
      low ^= values.low[row[slot] as number] as number
      high ^= values.high[row[slot] as number] as number
    }
  }

  function take(transition: number): boolean {
    row = withSlots(row, catalogue.slots.length)
    toggleHashes(transition)
    const hasChanged = applyTransition(transitions, transition, row)
    toggleHashes(transition)
    return hasChanged
  }

  return (from) => {
    if (cache.length > cachedWordsMax) {
      cache.length = 0
      byHash.clear()
    }
    row = withSlots(row, catalogue.slots.length)
    row.fill(0).set(from)
    rowModel.hash(row)
    low = rowModel.hashes.low
    high = rowModel.hashes.high
    const { steps, end } = runSchedule({ possible, keyOf: stepOf, take }, stepsMax)
    return { row, steps: steps.map(stepOf), settled: end === "settled" }
  }
}
