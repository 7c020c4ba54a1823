import { expect, test } from "vitest"
import { readStoredTrace } from "../../../src/formats/trace/stored.ts"
import { kraftClusterConfig } from "../../../src/model/kraft/index.ts"
import { planQuorumSearch } from "../../../src/model/kraft/model.ts"
import { buildRun, quorumRuns } from "../../../test/quorum-runs.ts"
import { compareSteps, type Tally } from "../runner.ts"
import { actionsWithoutCalls, stepCalls } from "./calls.ts"
import { quorumCounterpart } from "./counterpart.ts"
import { compareTrace, listQuorumTraces, storedTraceFile } from "./suite.ts"
import { expectNoDifference, testOtherRules, testRandomRuns, useKafkaNodes } from "./tests.ts"

const nodes = useKafkaNodes()

test("every action of the quorum has its calls, or a reason", () => {
  const actions = [
    { kraft: { grain: "voters", snapshotFlush: "later" }, budgets: { snapshotsDeleted: 1 } },
    { kraft: { grain: "voters", voterIdentity: "number" }, budgets: { memberChanges: 1 } },
  ].flatMap((config) => planQuorumSearch(kraftClusterConfig.parse(config))?.actions ?? [])
  expect([...new Set(actions)].sort()).toEqual([...Object.keys(stepCalls), ...Object.keys(actionsWithoutCalls)].sort())
})

testRandomRuns(nodes, 300, 1)

testOtherRules(nodes, ["wrong"])

test.each(quorumRuns)("Kafka agrees: $name", async (run) => {
  const { model, config, steps } = buildRun(run)
  const tally: Tally = new Map()
  expectNoDifference(await compareSteps(quorumCounterpart(nodes, model, config), steps, tally))
  expect([...tally.values()].reduce((sum, count) => sum + count)).toBe(steps.length)
})

test.each(listQuorumTraces())("Kafka agrees with the current rules on the steps of %s", async (name) => {
  expectNoDifference(await compareTrace(nodes, storedTraceFile(name), "current"))
})

test.each(["skipped-voters", "late-acknowledgement", "defeated-candidate", "unknown-endpoints", "unattached-fetch"])(
  "Kafka takes every step of %s, with the same result",
  async (id) => {
    const tally: Tally = new Map()
    expectNoDifference(await compareTrace(nodes, storedTraceFile(`bugs/${id}`), "recorded", tally))
    for (const { action } of readStoredTrace(`bugs/${id}`).steps) expect(tally.has(action), action).toBe(true)
  },
)
