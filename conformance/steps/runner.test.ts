import { expect, test } from "vitest"
import { action, type Model } from "../../src/engine/index.ts"
import { type Counterpart, compareRandomRuns, formatDifference, RefusedStep } from "./runner.ts"
import { WeightedRuns } from "./weighted-runs.ts"

interface Stack {
  readonly items: readonly number[]
}

const model: Model<Stack> = {
  name: "stack",
  initial: { items: [] },
  actions: [
    action<Stack, number>("Push", {
      kind: "workload",
      choices: [1, 2],
      guard: () => true,
      effect: ({ items }, item) => items.push(item),
    }),
    action<Stack>("Pop", {
      kind: "workload",
      guard: ({ items }) => items.length > 0,
      effect: ({ items }) => items.pop(),
    }),
  ],
}

/** `pop` is the real code's way to remove an item. */
function compare(pop: (items: number[]) => void, more: Partial<Counterpart<Stack>> = {}, tally = new Map()) {
  const counterpart: Counterpart<Stack> = {
    model,
    async start() {
      const items: number[] = []
      return {
        take: async ({ action, choice }) => void (action === "Push" ? items.push(choice as number) : pop(items)),
        observe: () => ({ stack: { items, length: items.length } }),
      }
    },
    expect: ({ items }) => ({ stack: { items } }),
    ...more,
  }
  return compareRandomRuns(counterpart, new WeightedRuns(model, { Push: 2, Pop: 1 }, 30), { runs: 20, seed: 1, tally })
}

test("the same behaviour has no difference, and every step is counted", async () => {
  const tally = new Map()
  expect(await compare((items) => items.pop(), {}, tally)).toBeUndefined()
  expect(tally.get("Push") + tally.get("Pop")).toBe(600)
})

test("a difference is shrunk, and names the fact", async () => {
  const difference = await compare((items) => items.shift())
  expect(difference?.steps.map(({ action }) => action)).toEqual(["Push", "Push", "Pop"])
  expect(difference && formatDifference(difference)).toMatch(
    /✗ stack items: \[\d\] in the model, \[\d\] in the real code$/,
  )
})

test("a step that the real code refuses is a difference, and any other error is thrown", async () => {
  const failWith = (error: Error) =>
    compare(() => {
      throw error
    })
  expect(await failWith(new RefusedStep("no pop"))).toMatchObject({ steps: { length: 2 }, lines: ["no pop"] })
  await expect(failWith(new Error("the JVM has ended"))).rejects.toThrow("the JVM has ended")
})

test("a fact that the real code does not show is a difference", async () => {
  const difference = await compare((items) => items.pop(), { expect: () => ({ queue: { length: 0 } }) })
  expect(difference).toEqual({ steps: [], lines: ['queue: {"length":0} in the model, undefined in the real code'] })
})

test("the step that ends a run is compared, and no later one", async () => {
  expect(await compare((items) => items.shift(), { endsRun: ({ action }) => action === "Push" })).toBeUndefined()
  expect(await compare(() => {}, { endsRun: ({ action }) => action === "Pop" })).toBeDefined()
})
