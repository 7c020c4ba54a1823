import { expect, test } from "vitest"
import { listScenarioNames } from "../../src/formats/spec/find-scenario.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { testScenarios, verdicts } from "./scenarios.ts"

test("every scenario has its verdict", () => {
  expect(listScenarioNames(packageRoot)).toEqual(Object.keys(verdicts))
})

testScenarios("sample")
