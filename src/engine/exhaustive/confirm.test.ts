import { expect, test } from "vitest"
import { oneToken, ring } from "../../../test/helpers/toys/ring.ts"
import type { Always } from "../property.ts"
import { confirmViolation } from "./confirm.ts"

test("a counterexample with an impossible step is not reported, even if it violates the property before that", () => {
  const model = ring(3, "hasty")
  const property = oneToken as Always<typeof model.initial>
  const crash = { action: "Crash", choice: "2" }
  const steps = [crash, { action: "Make", choice: "3" }]
  expect(confirmViolation(model, { property, steps })).toMatchObject({ property: "one-token", length: 2 })
  expect(() => confirmViolation(model, { property, steps: [...steps, crash] })).toThrow(
    "step 3 of the counterexample to one-token is rejected",
  )
})
