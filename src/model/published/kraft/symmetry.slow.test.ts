import { expect, test } from "vitest"
import { exhaustive } from "../../../engine/index.ts"
import { kraftConfig } from "./config.ts"
import { kraft } from "./model.ts"

test.each<Readonly<Record<string, unknown>>>([
  { maxRestarts: 1 },
  { quorum: "half", values: 0, maxElections: 2 },
  { votes: "anyLog", maxElections: 2 },
  { servers: 3, values: 0 },
  { fetchPosition: "unchecked", maxElections: 2 },
  { values: 2, maxRestarts: 1 },
])("renaming servers changes nothing, with %o", (given) => {
  const model = kraft(kraftConfig.parse({ servers: 2, ...given }))
  const { states, symmetry } = exhaustive(model, [], { symmetry: true, verify: true })
  const plain = exhaustive(model, []).states
  expect(symmetry?.represented).toBe(plain.distinct)
  expect(states.distinct).toBeLessThan(plain.distinct)
})
