import { exhaustive, explore } from "quorate"
import { expect, test } from "vitest"
import { model, properties, ring } from "./ring.ts"

test("three nodes have 302 states, and four 1,566", () => {
  expect(exhaustive(model, properties)).toMatchObject({ verdict: "holds", states: { distinct: 302 } })
  expect(exhaustive(ring(4), properties)).toMatchObject({ verdict: "holds", states: { distinct: 1_566 } })
})

test.each([exhaustive, explore])("%o finds the early detection if senders stay white", (check) => {
  expect(check(ring(3, false), properties).violation).toMatchObject({ property: "detection-is-right", length: 6 })
})
