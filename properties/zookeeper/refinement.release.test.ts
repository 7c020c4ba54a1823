import { expect, test } from "vitest"
import { compareGrains, type GrainComparison } from "./refinement.ts"

const aCrash = { budgets: { serverCrashes: 1, writes: 1, watches: 1 } }

test("clients see nothing of a write, a watch and a crash with grain zab that they cannot see with grain atomic", () => {
  expect(compareGrains({ grain: "zab", given: aCrash }).excluded).toBeNull()
})

test("with a wrong choice, a client sees an older state than before", () => {
  const comparison: GrainComparison = { grain: "server", given: aCrash, wrong: { reconnection: "anyServer" } }
  expect(compareGrains(comparison).excluded?.at(-1)).toContain('"version":0')
})

test("clients see nothing of a write and a crash with grain server that they cannot see with grain atomic", () => {
  const given = { budgets: { serverCrashes: 1, writes: 1, watches: 0 } }
  expect(compareGrains({ grain: "server", given }).excluded).toBeNull()
})
