import { expect, test } from "vitest"
import { judged, wrongModels } from "../../properties/wrong-models/index.ts"
import { sameRuns, sameSearches } from "./compare.ts"

const find = {
  runs: 20_000,
  depth: 80,
  seed: 1,
  extraRuns: 0,
  shrinkStatesMax: 1_000,
  certifyStatesMax: 0,
  healEvery: 1,
}
/** Some wrong models are too large for a search. Random runs find those, and the searches are compared up to this limit. */
const maxStates = 20_000

test.each(wrongModels)("$property, where $wrong", (wrongModel) => {
  const { property, ...built } = judged(wrongModel, "wrong")
  const compared = { ...built, properties: [property] }
  const searched = sameSearches(compared, wrongModel.isRare ? {} : { maxStates })
  expect((wrongModel.isRare ? searched : sameRuns(compared, find)).verdict).toBe("violated")
})
