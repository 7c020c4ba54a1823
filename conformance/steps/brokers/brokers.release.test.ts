import { expect, test } from "vitest"
import { countSteps } from "../runner.ts"
import { stepCalls } from "./calls.ts"
import { expectAgreement, listServerRules, testOtherRules, unnoticed, useKafkaCluster } from "./tests.ts"

const cluster = useKafkaCluster()

test("250,000 steps have no difference, and take every action at least 20 times", { timeout: 3_600_000 }, async () => {
  const tally = await expectAgreement(cluster, { runs: 1104, seed: 3 })
  expect(countSteps(tally)).toBeGreaterThan(250_000)
  expect(Object.keys(stepCalls).filter((action) => (tally.get(action) ?? 0) < 20)).toEqual([])
})

testOtherRules(cluster, ["older", "unreleased"])

test("at most one in ten rules goes unnoticed", () => {
  expect(Object.keys(unnoticed).length).toBeLessThanOrEqual(listServerRules().length / 10)
})
