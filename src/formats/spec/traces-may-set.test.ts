import { expect, test } from "vitest"
import { storeRoot, storeScenario } from "../../../test/helpers/toys/toy-store.ts"

const root = storeRoot()
const read = (key: string, ...set: string[]) => storeScenario(root, { tracesMaySet: [key] }, ...set).tracesMaySet

test("a trace may not change what --set has fixed", () => {
  expect(read("nodes")).toEqual(["nodes"])
  expect(read("nodes", "nodes=2")).toEqual([])
})

test.each([
  ["node", /tracesMaySet.0: expected a known setting, found node.*nodes/],
  ["rules", /rules would replace the scenario's rules or budgets/],
  ["rules.restart", /would replace/],
  ["budgets", /would replace/],
])("%s is refused", (key, message) => {
  expect(() => read(key)).toThrow(message)
})
