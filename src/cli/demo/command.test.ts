import { expect, test } from "vitest"
import { quorate, toyDemonstration, toyRoot } from "../../../test/helpers/toy-io.ts"

const root = toyRoot()
const run = (...argv: readonly string[]) => quorate(root, argv)

test("the demo shows what a cluster survives, quorums, a check that passes, a bug, the same steps under the current rule, and what to type next", () => {
  const { code, out } = run("demo")
  expect([code, out]).toEqual([0, expect.not.stringContaining("✗")])
  const parts = [
    "2 brokers           STOP",
    "no better than 3",
    "no property is violated",
    "a property is violated, in 2 steps",
    "! 2  Pour jug big",
  ]
  const places = [...parts, "✓ The property holds", "quorate check "].map((part) => out.indexOf(part))
  expect(places.every((place) => place > 0)).toBe(true)
  expect(places).toEqual(places.toSorted((a, b) => a - b))
})

test("a demo in which the current rule has the bug fails", () => {
  const demonstration = { ...toyDemonstration, current: "target=5" }
  const { code, out } = quorate(root, ["demo"], {}, demonstration)
  expect(code).toBe(1)
  expect(out).toContain("✗ The property is violated here too")
})
