import { expect, test } from "vitest"
import { ReplicatedRun } from "../../../../test/helpers/clusters/replicated.ts"

const read = ({ state }: ReplicatedRun) => (state.history.consumed["orders-0"] ?? []).map(({ offset }) => offset)

/** A plain record follows the record of a transaction that is still open. */
function interleaved(isolationLevel: string, result: string) {
  const run = new ReplicatedRun("kraft", {
    kafka: { brokers: 1, clients: 1, topics: { orders: { replicationFactor: 1, minInsyncReplicas: 1 } } },
    transactions: { isolationLevel },
    budgets: { records: 1, offsetLookups: 1, retentions: 1, recordDeletions: 1 },
  })
  run.do("BeginTransaction", { partitions: ["orders-0"], result }).settle("HandleEndTxn")
  expect(run.choices("Produce").map(({ partition }) => partition)).not.toContain("__transaction_state-0")
  return run.do("Produce", { acks: "all" }).do("LookUpLatestOffset").settle("HandleEndTxn")
}

test.each([
  ["read_committed", "commit", [], 0, [0, 1]],
  ["read_committed", "abort", [], 0, [1]],
  ["read_uncommitted", "abort", [0, 1], 2, [0, 1]],
])("a plain consumer with %s, before and after the %s", (level, result, before, latest, after) => {
  const run = interleaved(level, result)
  expect(read(run)).toEqual(before)
  expect(run.state.history.latestOffsets["client1/orders-0"]?.offset).toBe(latest)
  expect(run.settle().log(1, "orders-0")).toEqual(["t1", "plain", result])
  expect(read(run)).toEqual(after)
  expect(run.state.clients.client1?.positions["orders-0"]).toBe(3)
  expect(run.broken()).toEqual([])
  expect([...run.choices("DeleteOldRecord"), ...run.choices("DeleteRecords")]).toEqual([])
})

test("a consumer that has reset its offset has noticed the truncation, also if a marker has replaced its last record", () => {
  const run = new ReplicatedRun("kraft", {
    kafka: { clients: 1 },
    budgets: { records: 2, brokerCrashes: 1, lostDisks: 1 },
  })
  const produce = { partition: "orders-0", acks: "all" }
  run.settle().do("Produce", produce).settle()
  run.do("BeginTransaction", { partitions: ["orders-0"], result: "commit" }).settle("HandleEndTxn")
  run.do("CrashBroker", { broker: 3 }).settle("HandleEndTxn")
  run.do("RestartBrokerWithoutDisk", { broker: 3 }).settle("HandleEndTxn")
  run.do("ElectPeriodically", { partition: "orders-0" }).settle("HandleEndTxn")
  expect(run.state.clients.client1?.positions["orders-0"]).toBe(0)

  run.settle().do("Produce", produce).settle()
  expect(run.log(3, "orders-0")).toEqual(["commit", "plain"])
  expect(read(run)).toEqual([0, 1])
  expect(run.broken()).not.toContain("consumers-notice-truncation")
})
