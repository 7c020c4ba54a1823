import { expect, test } from "vitest"
import { createMutantCheck, propertyMutants } from "../../properties/mutants/index.ts"
import { exhaustive } from "../../src/engine/index.ts"
import { type Portion, selectPortion } from "../helpers/sample.ts"
import { sameRuns, sameSearches } from "./compare.ts"

/** The engines are compared up to these limits. `test/helpers/properties/shrinking.ts` finds each usual mutant, and these tests the rare ones. */
const maxStates = 5_000
const runs = { runs: 60, depth: 80, seed: 1, extraRuns: 0, shrinkStatesMax: 1_000, certifyStatesMax: 0, healEvery: 1 }

/** Compares the engines on each mutant. */
export function testEnginesOnMutants(portion: Portion): void {
  test.each(selectPortion(portion, propertyMutants, ({ wrong }) => wrong))("$property, where $wrong", (wrongModel) => {
    const { property, ...built } = createMutantCheck(wrongModel, "wrong")
    const compared = { ...built, properties: [property] }
    const { verdict } = sameSearches(compared, { maxStates })
    if (!wrongModel.isRare) sameRuns(compared, runs)
    else if (verdict !== "violated") expect(exhaustive(built.model, [property]).verdict).toBe("violated")
  })
}
