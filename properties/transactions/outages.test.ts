import { expect, test } from "vitest"
import type { TransactionLogs } from "../../src/model/transactions/logs.ts"
import { oneLogConfig } from "../../src/model/transactions/one-log/config.ts"
import { oneLog } from "../../src/model/transactions/one-log/logs.ts"
import { oneLogTransactions } from "../../src/model/transactions/one-log/model.ts"
import { TransactionRun } from "../../test/helpers/clusters/transactions.ts"
import { transactionProperties } from "./index.ts"

/** The liveness properties that are violated if a run ends here, while one partition rejects writes. */
function violated({ state }: TransactionRun, unavailable: string, rules: object = {}): readonly string[] {
  const logs: TransactionLogs = { ...oneLog, takesWrites: (_state, _broker, partition) => partition !== unavailable }
  return transactionProperties({ ...oneLogTransactions(oneLogConfig.parse({ transactions: rules })), logs })
    .filter((property) => property.kind === "afterHealing" && property.broken(state) !== null)
    .map(({ name }) => name)
}

test("a marker may wait only for its own partition or the coordinator's log", () => {
  const run = new TransactionRun().begin(1).settle("AppendMarker").do("StartProducer")
  expect(violated(run, "orders-0")).toEqual([])
  expect(violated(run, "__transaction_state-0")).toEqual([])
  expect(violated(run, "orders-1")).toEqual(["transactions-end", "commits-become-visible"])
})

test("a blocked marker does not exempt the other markers of its transaction", () => {
  const run = new TransactionRun().begin(1, ["orders-0", "orders-1"]).settle("AppendMarker")
  expect(violated(run, "orders-1")).toEqual(["transactions-end", "commits-become-visible"])
  expect(violated(run.settle("marker0/app/orders-1"), "orders-1")).toEqual([])
})

test("a blocked write keeps its transaction open, which holds back later commits", () => {
  const rules = { producers: [{}, { transactionalId: "other" }] }
  const run = new TransactionRun(rules).begin(1, ["orders-0", "orders-1"]).do("ReceiveRecord").settle("ReceiveRecord")
  expect(violated(run.begin(2), "orders-1", rules)).toEqual(["transactions-end"])
  expect(violated(run.settle("producer1"), "orders-1", rules)).toEqual([])
  expect(violated(run, "none", rules)).toEqual(["transactions-end", "commits-become-visible"])
})

test.each([
  ["exactly-once", "orders-0", "orders-1"],
  ["commits-offsets", "__consumer_offsets-0", "__transaction_state-0"],
])("the application %s may wait for %s, but not for %s", (application, needed, other) => {
  const run = new TransactionRun({ application })
  expect(violated(run, needed, { application })).toEqual([])
  expect(violated(run, other, { application })).toContain("every-input-is-processed")
})
