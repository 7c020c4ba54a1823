import { expect, test } from "vitest"
import { expectFixed } from "./control.ts"
import { everyoneServed, ring } from "./toys/ring.ts"

const buggy = { model: ring(3, "forgetful"), properties: [everyoneServed] }
const fixed = { ...buggy, model: ring(3) }

test("a control passes with the fix, and fails with the bug put back", () => {
  expect(expectFixed(buggy, fixed).property).toBe("everyone-served")
  expect(() => expectFixed(buggy, buggy)).toThrow("with the fix: everyone-served")
})

test("it fails if the runs do not find the bug", () => {
  expect(() => expectFixed(fixed, fixed, { runs: 30 })).toThrow("30 runs do not find the bug")
})
