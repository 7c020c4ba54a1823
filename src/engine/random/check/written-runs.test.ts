import { describe, expect, test } from "vitest"
import { type Action, action, afterHealing, always, type Model, noDeadlockIn, type Property } from "../../index.ts"
import { takeEnabledSteps } from "../../walk.ts"
import { newRunSetup } from "../run-setup.ts"
import { newTraceTester } from "../shrink/trace-tester.ts"
import { checkRun } from "./check-run.ts"

interface Place {
  at: number
}

const move = (name: string, kind: "fault" | "protocol", from: number, to: number): Action<Place> =>
  action<Place>(name, { kind, guard: ({ at }) => at === from, effect: () => ({ at: to }) })
const steps = (...names: string[]) => names.map((name) => ({ action: name, choice: {} }))

/** A fault leads to place 1. From there the protocol moves on to place 3, and stays. */
const model: Model<Place> = {
  name: "places",
  initial: { at: 0 },
  actions: [move("Slip", "fault", 0, 1), move("Slide", "protocol", 1, 2), move("Land", "protocol", 2, 3)],
}
const avoids = (place: number) =>
  always<Place>({ name: `avoids-${place}`, says: "It is elsewhere", broken: ({ at }) => (at === place ? {} : null) })
const returns = afterHealing<Place>({ name: "returns", says: "It returns", broken: ({ at }) => (at > 0 ? {} : null) })

describe("shrinking keeps no trace that violates another property first", () => {
  /** Whether the steps are a counterexample to the target. */
  function isKept(names: readonly string[], target: Property<Place>, other: Property<Place>): boolean {
    const setup = newRunSetup(model, [target, other], {})
    const tester = newTraceTester({ ...setup, target: target.name, statesMax: 100, shouldStop: () => false })
    return tester.test(takeEnabledSteps(tester.model, steps(...names))) !== null
  }

  test("in one of its steps", () => {
    expect([9, 2].map((place) => isKept(["Slip", "Slide", "Land"], avoids(3), avoids(place)))).toEqual([true, false])
  })

  test("while it heals", () => {
    expect([9, 2].map((place) => isKept(["Slip"], returns, avoids(place)))).toEqual([true, false])
  })
})

test("a written run is checked for a deadlock in its last state", () => {
  const check = (end: number, ...names: string[]) => {
    const noDeadlock = noDeadlockIn<Place>({ isEnd: ({ at }) => at === end })
    return checkRun(newRunSetup(model, [noDeadlock], {}), steps(...names)).violation?.property
  }
  expect(check(9, "Slip", "Slide", "Land")).toBe("no-deadlock")
  expect(check(9, "Slip", "Slide")).toBeUndefined()
  expect(check(3, "Slip", "Slide", "Land")).toBeUndefined()
})
