import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { scenarioFile } from "../../src/formats/spec/find-scenario.ts"
import { parseOverrides } from "../../src/formats/spec/overrides.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"

test("stranded-partition is an expected failure in Kafka 4.0, and its fix keeps the older downgrade rule", () => {
  const overrides = parseOverrides({ "kafka.profile": "kafka-4.0" })
  const { knownBugs } = readScenario(scenarioFile("consumer-groups").path, systems, { overrides })
  expect(knownBugs.find(({ id }) => id === "stranded-partition")?.correction).toMatchObject([
    { path: ["group", "currentTargetAtDowngrade"] },
  ])
})
