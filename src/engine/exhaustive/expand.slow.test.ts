import { expect, test } from "vitest"
import { action, type Model } from "../model.ts"
import { always } from "../property.ts"
import { exhaustive } from "./exhaustive.ts"

interface State {
  readonly picked: number
}

const modelOf = (count: number): Model<State> => ({
  name: "pick one",
  initial: { picked: 0 },
  components: { picked: "one" },
  actions: [
    action<State, number>("Pick", {
      kind: "protocol",
      choices: Array.from({ length: count }, (_, index) => index + 1),
      guard: ({ picked }) => picked === 0,
      effect: (draft, choice) => {
        draft.picked = choice
      },
    }),
  ],
})

test("a state can have 65,536 possible steps, and one more is rejected", () => {
  const property = always<State>({
    name: "not the last",
    says: "",
    broken: ({ picked }) => (picked === 2 ** 16 ? { picked } : null),
  })
  expect(exhaustive(modelOf(2 ** 16), [property]).violation?.steps).toEqual([{ action: "Pick", choice: 2 ** 16 }])
  expect(() => exhaustive(modelOf(2 ** 16 + 1), [property])).toThrow(
    "a state has 65537 possible steps; the limit is 65536",
  )
})
