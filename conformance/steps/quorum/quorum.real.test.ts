import { expect, test } from "vitest"
import { listCurrentBugs } from "../../../scripts/obstacles.ts"
import { followSteps } from "../../../src/engine/walk.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { buildRun, quorumRuns } from "../../../test/model/quorum-runs.ts"
import { compareEveryStep, compareSteps } from "../runner.ts"
import { listAllSteps, readWithCurrentRules, storedTraceFile } from "../traces.ts"
import { quorumCounterpart } from "./counterpart.ts"
import { findChangeOfLeaders } from "./stuck.ts"
import { listQuorumTraces, traceCounterpart } from "./suite.ts"
import { expectNoDifference, testOtherRules, testRandomRuns, useKafkaNodes } from "./tests.ts"

const nodes = useKafkaNodes()

testRandomRuns(nodes, 300, 1)

testOtherRules(nodes, ["wrong"])

test.each(quorumRuns)("Kafka agrees: $name", async (run) => {
  const { model, config, steps } = buildRun(run)
  expectNoDifference(await compareEveryStep(quorumCounterpart(nodes, model, config), steps))
})

/** `evidence.real.test.ts` takes every step of these. */
const currentBugs = listCurrentBugs().map(({ id }) => `bugs/${id}`)

test.each(listQuorumTraces().filter((name) => !currentBugs.includes(name)))(
  "Kafka agrees on the steps of %s that the current rules allow",
  async (name) => {
    const trace = readWithCurrentRules(storedTraceFile(name))
    expectNoDifference(await compareSteps(traceCounterpart(nodes, trace), listAllSteps(trace)))
  },
)

test.each([
  ["removed-controller", "RemoveVoter"],
  ["lingering-leader", "RemovalTimesOut"],
  ["unchecked-leader", "RemoveVoter"],
  ["unaware-voter", "AddVoter"],
])("Kafka does not stay stuck after the faults of %s without %s", async (id, omitted) => {
  const trace = readWithCurrentRules(storedTraceFile(`bugs/${id}`))
  const counterpart = traceCounterpart(nodes, trace)
  const restarts = listAllSteps(trace).filter(({ action }) => action === "RestartController")
  const steps = [...trace.data.steps.filter(({ action }) => action !== omitted), ...restarts]
  expectNoDifference(await compareSteps(counterpart, steps))
  const state = followSteps(counterpart.model, steps).states.at(-1) as KraftCluster
  expect(await findChangeOfLeaders(nodes, state)).toMatch(/^leaders after/)
})
