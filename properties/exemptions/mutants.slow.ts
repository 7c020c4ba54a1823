import { expect, test } from "vitest"
import { exemptionMutants, testExemptionMutants } from "../../test/exemption-mutants.ts"
import { systems } from "../systems.ts"

testExemptionMutants(true)

test("each exemption of a model has a mutant", () => {
  const exemptions = systems.flatMap(({ exemptions = {} }) => Object.values(exemptions))
  const covered = exemptionMutants.map(
    ({ model, after }) => systems.find(({ name }) => name === model)?.exemptions?.[after],
  )
  expect(exemptions.filter((one) => !covered.includes(one))).toEqual([])
})
