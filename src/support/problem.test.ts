import { expect, test } from "vitest"
import { inputError } from "./problem.ts"

test("an error has the place of its first problem as data", () => {
  const problems = [
    { line: 7, column: 1, says: "later" },
    { line: 2, column: 5, says: "earlier" },
  ]
  expect(inputError("BAD_SPEC", "a.yaml", problems).details?.at).toEqual({ line: 2, column: 5 })
  expect(inputError("BAD_SPEC", "code", [{ line: 0, column: 0, says: "no text" }]).details?.at).toBeUndefined()
})
