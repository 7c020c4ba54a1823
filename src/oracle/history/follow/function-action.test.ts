import { expect, test } from "vitest"
import { always, exhaustive } from "../../../engine/index.ts"
import { follow } from "./follow.ts"
import { functionAction } from "./function-action.ts"

interface Counter {
  readonly count: number
  readonly last: string
}

const model = {
  name: "counter",
  initial: { count: 0, last: "" } as Counter,
  components: { count: "one", last: "one" } as const,
  actions: [
    functionAction<Counter, number>("Adds", "protocol", [1, 2], (state, by) =>
      state.count + by > 3 ? undefined : { count: state.count + by, last: `${by}` },
    ),
  ],
}

test("an action that is a function has the same steps in a search", () => {
  const small = always<Counter>({
    name: "stays-small",
    says: "It counts to 2.",
    broken: ({ count }) => (count > 2 ? { count } : null),
  })
  expect(exhaustive(model, []).states.distinct).toBe(6)
  expect(exhaustive(model, [small]).violation?.where).toEqual({ count: 3 })
})

test("a follower takes the steps that the function allows", () => {
  const observer = { shows: (by: number) => [{ action: "Adds", choice: by }], hidden: [] }
  const { explained, states } = follow(model, [1, 2, 1], observer)
  expect(explained).toBe(2)
  expect(states).toEqual([{ count: 3, last: "2" }])
})
