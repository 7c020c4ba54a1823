import { longestAgo } from "../healing.ts"
import { withSlots } from "../memo/row-capacity.ts"
import type { RowModel } from "../memo/row-model.ts"
import { applyTransition } from "./path.ts"

export interface HealedRow {
  readonly row: Int32Array
  /** The numbers of the steps. */
  readonly steps: readonly number[]
  readonly settled: boolean
}

/**
 * Runs the system from a row without faults and workload, by the same schedule as `heal`: the enabled step that was
 * taken longest ago comes next. This is quick, but only one of many fair runs. `fair` lists the queries of the actions
 * that still run.
 */
export function healRow<S extends object>(
  { transitions, catalogue }: RowModel<S>,
  from: Int32Array,
  stepsMax: number,
  fair: readonly number[],
): HealedRow {
  const stepOf = (transition: number): number => transitions.stepNumbers.all[transition] as number
  const takenAt = new Map<number, number>()
  const steps: number[] = []
  let row: Int32Array = from.slice()
  let idle = 0
  for (let now = 1; steps.length < stepsMax; now += 1) {
    const count = transitions.find(row, fair)
    if (idle >= count) return { row, steps, settled: true }
    const transition = longestAgo(transitions.found.all.subarray(0, count), (one) => takenAt.get(stepOf(one)) ?? 0)
    takenAt.set(stepOf(transition), now)
    row = withSlots(row, catalogue.slots.length)
    idle = applyTransition(transitions, transition, row) ? 0 : idle + 1
    if (idle === 0) steps.push(stepOf(transition))
  }
  return { row, steps, settled: false }
}
