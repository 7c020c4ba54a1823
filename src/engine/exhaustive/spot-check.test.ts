import { expect, test } from "vitest"
import { newMemoryCheckpoint } from "../../../test/helpers/memory-checkpoint.ts"
import { action, type Model } from "../model.ts"
import { exhaustive } from "./exhaustive.ts"

interface Counters {
  readonly left: number
  readonly right: number
}

/** How a later version of the model differs. */
interface Later {
  readonly choices?: readonly (keyof Counters)[]
  readonly guard?: (state: Counters, side: keyof Counters) => boolean
  readonly effect?: (draft: { left: number; right: number }, side: keyof Counters) => void
}

/** Two counters that count up to 10. */
function counters(later: Later = {}): Model<Counters> {
  const count = action<Counters, keyof Counters>("Count", {
    kind: "protocol",
    choices: ["left", "right"],
    guard: (state, side) => state[side] < 10,
    effect: (draft, side) => {
      draft[side] += 1
    },
    ...later,
  })
  return {
    name: "counters",
    initial: { left: 0, right: 0 },
    components: { left: "one", right: "one" },
    actions: [count],
  }
}

function saved(maxStates = 1_000) {
  const place = newMemoryCheckpoint()
  exhaustive(counters(), [], { checkpoint: place.checkpoint(), maxStates })
  return place
}

test.each([20, 1_000])("a saved search of the same model continues (%i states)", (maxStates) => {
  const { verdict, states } = exhaustive(counters(), [], { checkpoint: saved(maxStates).checkpoint() })
  expect([verdict, states.distinct]).toEqual(["holds", 121])
})

test.each<[string, Later]>([
  ["allows more", { guard: (state, side) => state[side] < 11 }],
  ["allows less", { guard: (state, side) => state[side] < 9 }],
  ["allows less in one state", { guard: (state, side) => state[side] < 10 && (state.left !== 1 || state.right !== 1) }],
  ["has other steps", { choices: ["right", "left"] }],
  [
    "does something else",
    {
      effect: (draft, side) => {
        draft[side] = draft[side] === 4 ? 6 : draft[side] + 1
      },
    },
  ],
])("a saved search is refused where the model now %s", (_name, later) => {
  expect(() => exhaustive(counters(later), [], { checkpoint: saved().checkpoint() })).toThrow(
    expect.objectContaining({ code: "FILE", message: expect.stringContaining("the model has changed since then") }),
  )
})
