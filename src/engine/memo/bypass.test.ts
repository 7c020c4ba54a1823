import { expect, test } from "vitest"
import { action } from "../model.ts"
import { newRowModel } from "./row-model.ts"

test("a result from another thread outlives those that were found without the memo", () => {
  type State = { count: number; mark: number }
  const actions = (["count", "mark"] as const).map((key) =>
    action<State>(key, { kind: "protocol", guard: () => true, effect: (draft) => draft[key]++ }),
  )
  const { transitions, catalogue } = newRowModel({ name: "toy", initial: { count: 0, mark: 0 }, actions }, [])
  const rowOf = (count: number, mark: number) =>
    Int32Array.of(catalogue.numberOf(0, count), catalogue.numberOf(1, mark))
  const seven = rowOf(0, 7)
  for (let count = 0; count < 5_000; count += 1) transitions.findOnce(rowOf(count, 0))
  const words = [1, catalogue.numberOf(1, 8), -1]
  transitions.memo.learn({ query: 1, read: [1], numbers: [seven[1] as number], listed: [], words })

  transitions.findOnce(seven)
  const steps = [...transitions.found.all.subarray(0, transitions.found.length)].map(transitions.stepOf)
  expect(steps.map((step) => step.action)).toEqual(["count", "mark"])
})
