import { expect, test } from "vitest"
import { exhaustive, explore } from "../../src/engine/index.ts"
import { isFixedWithoutBug, mutantTraces } from "../../test/helpers/stored-traces.ts"
import { createMutantCheck } from "./index.ts"

/** All except LeaderInIsr, which is false from the start in every published model. */
const withFix = mutantTraces.filter(({ of }) => of.rightSystem !== null)

test.each(withFix)("$of.property holds without the bug that $of.wrong", ({ of: mutant, file }) => {
  // The runs below may be too few to find the bug, but its trace cannot miss it.
  expect(isFixedWithoutBug(mutant, file)).toBe(true)
  const { model, property } = createMutantCheck(mutant, "right")
  const { verdict, steps } = explore(model, [property], { runs: 100, depth: 80, seed: 1, healEvery: 1 })
  // Some bugs show in the initial state already, so their scenarios need no step: a search checks those.
  expect(steps > 0 ? verdict : exhaustive(model, [property]).verdict).toBe(steps > 0 ? "passed" : "holds")
})
