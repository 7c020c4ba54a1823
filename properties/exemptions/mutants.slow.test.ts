import { expect, test } from "vitest"
import { exemptionMutants, testExemptionMutants } from "../../test/helpers/properties/exemption-mutants.ts"
import { systems } from "../systems.ts"

testExemptionMutants(true)

test("each exemption of a model has a mutant", () => {
  const exemptions = systems.flatMap(({ exemptions = {} }) => Object.entries(exemptions))
  const covered = exemptionMutants.map(({ model, after, exemption = after }) => [
    exemption,
    systems.find(({ name }) => name === model)?.exemptions?.[exemption],
  ])
  for (const exemption of exemptions) expect(covered).toContainEqual(exemption)
})
