import { describe, expect, test } from "vitest"
import { GroupRun } from "../../test/helpers/model/group-run.ts"

const at = { broker: 0 }
const orders = { topic: "orders" }
const budgets = { records: 0, partitionsAdded: 2, disconnects: 1, coordinatorChanges: 1 }

test.each(["range", "sticky"])("a %s leader that rejoins names its new generation, so the group rebalances", (name) => {
  const consumer = { assignors: [name] }
  const run = new GroupRun({ consumers: { a: consumer, b: { ...consumer, starts: "later" } }, budgets }, "log")
  run.step("StartConsumer", "b").step("AddPartition", orders).step("DisconnectConsumer", "a").settle()
  expect(run.shows("one-holder-per-epoch")).toBe(false)
  expect(run.state.consumers.a?.epoch).toBe(3)
})

describe.each([
  ["unchecked", true],
  ["rebalances", false],
])("a new coordinator repeats a generation, with secondAssignment=%s", (secondAssignment, isViolated) => {
  const given = { kafka: { topics: { orders: { partitions: 1 } } }, group: { secondAssignment }, budgets }
  const consumer = { autoCommit: false }

  test("the second assignment arrives before the first is committed", () => {
    const run = new GroupRun({ ...given, consumers: { a: consumer, b: consumer } }, "log")
    run.step("AddPartition", orders).step("MoveGroupCoordinator", { lost: 1 }).step("LoadGroups", at)
    run.step("AddPartition", orders).step("DisconnectConsumer", "a").settle()
    expect(run.shows("one-holder-per-epoch")).toBe(isViolated)
    expect(run.shows("groups-settle")).toBe(isViolated)
  })

  test("the second assignment arrives when the group is stable", () => {
    const run = new GroupRun({ ...given, consumers: { a: consumer } }, "log", "requests")
    const request = ["HandleGroupRequest", { consumer: "a", ...at }] as const
    function runUntilAssigned(): void {
      while (run.state.groupCoordinators[0]?.waiting.length === 0) run.step(...request)
    }
    run.step("AddPartition", orders)
    runUntilAssigned()
    run.step("MoveGroupCoordinator", { lost: 1 }).step("LoadGroups", at)
    runUntilAssigned()
    run
      .step("AddPartition", orders)
      .step("DisconnectConsumer", "a")
      .step(...request)
    run.step("ReplicateGroupRecord", {}).settle()
    expect(run.shows("groups-settle")).toBe(isViolated)
  })
})
