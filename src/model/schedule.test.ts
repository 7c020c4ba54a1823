import { expect, test } from "vitest"
import { action } from "../engine/index.ts"
import { inFixedOrder } from "./schedule.ts"

const actions = ["Crash", "Heal", "Fetch", "Add"].map((name) =>
  action<object>(name, { kind: "protocol", guard: () => true, effect: () => {} }),
)

test.each([[actions], [actions.toReversed()]])("the schedule comes first, and the other actions by name", (given) => {
  const sorted = inFixedOrder(given, ["Heal", "Missing", "Fetch"])
  expect(sorted.map(({ name }) => name)).toEqual(["Heal", "Fetch", "Add", "Crash"])
})
