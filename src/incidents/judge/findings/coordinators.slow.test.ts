// What the coordinators write is acknowledged too, so its loss has the same verdict and cause as that of a record.

import { assertRuns, assertScenario, clusterRuns, simulate, violationsOf } from "quorate"
import { expect, test } from "vitest"
import { combined, compose, kraftNodes, threeReplicas } from "../../../../test/helpers/survive/operator-files.ts"
import { temporaryFile } from "../../../../test/helpers/temporary-file.ts"

const accept = (loss: string) => ({ allowedLosses: { [loss]: ["affected"] } })

function causesOf(kafka: object, events: readonly string[], more = {}) {
  const end = simulate({ extends: "recommended", config: { kafka }, ...more } as never, events as never)
  return [...new Set(violationsOf(end).map(({ cause }) => ("loss" in cause ? cause.loss : cause.kind)))]
}

const application = { "auto.offset.reset": "earliest" }
const oneState = { "transaction.state.log.replication.factor": 1, "transaction.state.log.min.isr": 1 }
const stale = ["crash 3", "begin-transaction", "commit-transaction", "crash 2", "crash 1", "restart 3"]

test.each([
  ["singleReplica", { ...application, "offsets.topic.replication.factor": 1 }, ["process-input", "lose-disk 2"]],
  ["singleReplica", oneState, ["begin-transaction", "lose-disk 2"]],
  ["automaticUncleanElections", { "unclean.leader.election.enable": true }, stale],
  ["uncleanElections", {}, [...stale, "elect-unclean"]],
])("%s with %j is the only cause, and its line accepts it", (loss, kafka, events) => {
  expect(causesOf(kafka, events)).toEqual([loss])
  expect(causesOf(kafka, events, accept(loss))).toEqual([])
})

test.each([1, 2, 3])("with three replicas, the lost disk of broker %i costs nothing", (broker) => {
  expect(causesOf(application, ["process-input", `lose-disk ${broker}`, "process-input"])).toEqual([])
})

test("a search does not pass a weak internal topic that it has not tested", () => {
  const config = { kafka: oneState, transactions: {} }
  const setup = { extends: "recommended", config, properties: ["commits-survive"] } as const
  const services = kraftNodes(
    [combined, combined, combined],
    () => ({ ...threeReplicas, KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1 }),
    "4.4.0",
  )
  const files = { cluster: temporaryFile("compose.yaml", compose(services)) }
  const budgets = { records: 0, transactionsBegun: 1, lostDisks: 1 }
  const scenario = { ...setup, config: { ...config, budgets }, otherBudgets: 0 }
  const options = { runs: 12, seed: 1 }
  expect(() => assertScenario(scenario as never, options)).toThrow("can cost __transaction_state")
  expect(assertScenario({ ...scenario, ...accept("singleReplica") } as never, options).verdict).toBe("passed")
  expect(() => assertRuns(clusterRuns(files), options)).toThrow("can cost __consumer_offsets")
  expect(assertRuns(clusterRuns({ ...files, ...accept("singleReplica") }), options).verdict).toBe("passed")
})

test("violationsOf does not pass on an omitted replication factor", () => {
  const setup = { model: "kraft", config: { kafka: { acks: 1 } } } as const
  expect(() => violationsOf(simulate(setup, [["write", "crash 1"]]))).toThrow(/with 3, r1 is lost/)
  expect(violationsOf(simulate(setup, ["write", "crash 1"]))).toEqual([])
})
