import { expect, it } from "vitest"
import { TransactionRun } from "../../../../test/helpers/clusters/transactions.ts"

const prepared = (rules = {}, partitions = ["orders-0"]) =>
  new TransactionRun(rules).begin(1, partitions).until("AppendMarker")

it("a transaction is complete once each of its markers is committed", () => {
  const run = prepared({}, ["orders-0", "orders-1"]).settle("marker0/app/orders-1")
  expect([run.log("orders-0"), run.stored()?.status]).toEqual([["t1", "commit"], "PrepareCommit"])
  expect(run.settle("CommitEntry").stored()?.status).toBe("PrepareCommit")
  expect(run.settle().stored()).toMatchObject({ status: "CompleteCommit", partitions: [] })
})

it("a new coordinator sends the markers again, in its own epoch", () => {
  const run = prepared().do("AppendMarker").do("ChangeCoordinator").settle()
  const markers = run.state.logs["orders-0"]?.entries.slice(1).map((entry) => entry?.content)
  expect(markers).toMatchObject([0, 1].map((coordinatorEpoch) => ({ result: "commit", coordinatorEpoch })))
  expect(run.stored()?.status).toBe("CompleteCommit")
})

it.each([
  ["ignored", "CompleteCommit"],
  ["cancelsCompletion", "PrepareCommit"],
])("with `oldMarkerAnswer: %s`, the answer to a marker of an old epoch leaves %s", (oldMarkerAnswer, status) => {
  const run = prepared({ oldMarkerAnswer }).do("RepeatMarker").do("ChangeCoordinator").do("LoadCoordinator")
  expect(run.do("AppendMarker", { call: "late1" }).settle().stored()?.status).toBe(status)
  expect(run.do("ChangeCoordinator").settle().stored()?.status).toBe("CompleteCommit")
})

it("the answer to a copy of the same epoch cancels nothing", () => {
  const run = prepared({ oldMarkerAnswer: "cancelsCompletion" }).do("RepeatMarker")
  expect(run.do("AppendMarker", { call: "late1" }).settle().stored()?.status).toBe("CompleteCommit")
})

it("a marker for a partition that has moved is lost only with `markerWithoutReplica: countsAsWritten`", () => {
  expect(prepared().do("ChangeLeader").can("SkipMarker")).toBe(false)
  const run = prepared({ markerWithoutReplica: "countsAsWritten" })
  expect(run.can("SkipMarker")).toBe(false)
  run.do("ChangeLeader", { partition: "orders-0" }).do("SkipMarker").settle()
  expect([run.log(), run.stored()?.status]).toEqual([["t1"], "CompleteCommit"])
})
