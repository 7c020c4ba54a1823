import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { explore } from "../../src/engine/index.ts"
import { findScenario } from "../../src/formats/spec/find-scenario.ts"
import { parseOverride } from "../../src/formats/spec/overrides.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { quorate, toyDemonstration } from "../helpers/toy-io.ts"
import { testScenarios } from "./scenarios.ts"

testScenarios("rest")

const check = (...words: readonly string[]) =>
  quorate(packageRoot, ["check", ...words], {}, toyDemonstration, systems).out

test.each(["raft", "voters"])("the cluster with KRaft passes with grain %s too, and reaches every goal", (grain) => {
  expect(check("usual-faults-kraft", "--set", `kraft.grain=${grain}`)).toMatch(/^✓ passed/)
})

test("the smallest scenario violates no property at random either, where every message takes its time", () => {
  const overrides = [parseOverride("prompt=[]")]
  const { model, properties } = readScenario(findScenario("smallest", packageRoot).path, systems, { overrides })
  expect(explore(model, properties, { runs: 500, depth: 100 }).verdict).toBe("passed")
})
