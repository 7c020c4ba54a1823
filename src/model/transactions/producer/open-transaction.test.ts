import { expect, test } from "vitest"
import { ReplicatedRun } from "../../../../test/helpers/clusters/replicated.ts"
import { heal } from "../../../engine/healing.ts"

const budgets = { records: 1, applicationAborts: 1, failedSends: 1 }
const start = (transactions: object = {}): ReplicatedRun =>
  new ReplicatedRun("kraft", { transactions: { interactive: true, ...transactions }, budgets })
const open = (transactions: object = {}): ReplicatedRun =>
  start(transactions).do("BeginTransaction", { partitions: ["orders-0"], result: "open" })

test("only an interactive application can leave a transaction open", () => {
  const run = new ReplicatedRun("kraft", { budgets })
  expect(run.choices(["BeginTransaction", { result: "open" }])).toEqual([])
  expect(run.model.actions.map(({ name }) => name)).not.toContain("CommitTransaction")
  expect(open().settle().log(3, "orders-0")).toEqual(["t1"])
})

test.each([
  ["KIP-890", "commit", "CommitTransaction"],
  ["KIP-98", "abort", "AbortTransaction"],
])("with %s, a later %s ends in the same state as a planned one", (version, result, action) => {
  const planned = start({ version }).do("BeginTransaction", { partitions: ["orders-0", "payments-0"], result })
  const expected = { ...planned.settle().state, budgets: {} }
  const paused = open({ version }).settle().do("SendRecord", { partition: "payments-0" }).settle().do(action)
  const atOnce = open({ version }).do("SendRecord", { partition: "payments-0" }).do(action)
  for (const run of [paused, atOnce]) expect({ ...run.settle().state, budgets: {} }).toEqual(expected)
  expect(paused.log(3, "payments-0")).toEqual(["t1", result])
})

test("after a failed send the application has aborted, and cannot commit", () => {
  const run = open().settle().do("SendRecord").do("RefuseRecord")
  expect(run.choices("CommitTransaction")).toEqual([])
  expect(run.settle().log(3, "orders-0")).toEqual(["t1", "abort"])
})

test("an interactive application reads no input on its own, but all of them once faults stop", () => {
  const run = start({ application: "exactly-once" }).settle()
  expect(run.log(3, "orders-0")).toEqual([])
  expect(run.do("PollInput").settle().log(3, "orders-0")).toEqual(["t1"])
  run.state = heal(run.model, run.state, 2_000).state
  expect(run.log(3, "orders-0")).toEqual(["t1", "commit", "t2", "commit"])
  expect(run.broken("afterHealing")).toEqual([])
})
