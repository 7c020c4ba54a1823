import { runSchedule } from "../fair-schedule.ts"
import { withSlots } from "../memo/row-capacity.ts"
import type { RowModel } from "../memo/row-model.ts"
import { applyTransition } from "./parts/path.ts"

export interface HealedRow {
  readonly row: Int32Array
  /** The numbers of the steps. */
  readonly steps: readonly number[]
  readonly settled: boolean
}

/** Like `heal`, from a row. This is quick, but only one of many fair runs. `fair` lists the queries of the actions that still run. */
export function healRow<S extends object>(
  { transitions, catalogue }: RowModel<S>,
  from: Int32Array,
  stepsMax: number,
  fair: readonly number[],
): HealedRow {
  const stepOf = (transition: number): number => transitions.stepNumbers.all[transition] as number
  let row: Int32Array = from.slice()
  function possible(): Int32Array {
    const count = transitions.find(row, fair)
    return transitions.found.all.subarray(0, count)
  }
  function take(transition: number): boolean {
    row = withSlots(row, catalogue.slots.length)
    return applyTransition(transitions, transition, row)
  }
  const { steps, end } = runSchedule({ possible, keyOf: stepOf, take }, stepsMax)
  return { row, steps: steps.map(stepOf), settled: end === "settled" }
}
