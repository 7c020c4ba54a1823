import { expect, test } from "vitest"
import { action, type Model } from "./model.ts"
import { applyStep } from "./walk.ts"
import { countWork, workFor } from "./work.ts"

const model: Model<{ count: number }> = {
  name: "counter",
  initial: { count: 0 },
  actions: [action("Tick", { kind: "protocol", guard: ({ count }) => count < 1, effect: (draft) => draft.count++ })],
}
const tick = (count: number) => applyStep(model, { count }, { action: "Tick", choice: {} })

test("guards and effects count for the innermost purpose, also after it has failed", () => {
  const fail = () => {
    tick(1)
    throw new Error("failed")
  }
  const { result, work } = countWork(() => {
    workFor("outer", () => {
      workFor("inner", () => tick(0))
      expect(() => workFor("inner", fail)).toThrow("failed")
      tick(0)
    })
    return tick(0)
  })
  expect(result).toEqual({ count: 1 })
  expect(work).toEqual({
    inner: { times: 2, guards: 2, effects: 1 },
    outer: { times: 1, guards: 1, effects: 1 },
    other: { times: 1, guards: 1, effects: 1 },
  })
  expect(countWork(() => {}).work).toEqual({ other: { times: 1, guards: 0, effects: 0 } })
})
