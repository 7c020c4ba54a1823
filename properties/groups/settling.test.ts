import { expect, test } from "vitest"
import { describeClients } from "../../src/model/groups/model.ts"
import { GroupRun } from "../../test/helpers/model/group-run.ts"

test.each([
  ["missed", true],
  ["noticed", false],
])("a partition that is added during a static leader's JoinGroup is %s", (partitionsWhileAway, isViolated) => {
  const run = new GroupRun(
    {
      group: { partitionsWhileAway },
      consumers: { a: { instanceId: "s" } },
      budgets: { records: 0, partitionsAdded: 1 },
    },
    "answers",
  )
  run.step("CloseConsumer", "a").step("StartConsumer", "a").step("AddPartition", { topic: "orders" })
  expect(run.settle().shows("groups-settle")).toBe(isViolated)
})

test.each(["JoinGroup", "SyncGroup"])("a consumer times out if a late %s displaces its retry", (kind) => {
  // Its metadata stays the same, so its second JoinGroup starts no rebalance.
  const kafkajs = { client: "kafkajs" }
  const run = new GroupRun(
    { consumers: { a: kafkajs, b: { ...kafkajs, starts: "later" } }, budgets: { records: 0, lateRequests: 1 } },
    "requests",
  )
  const handle = (...names: string[]): void => {
    for (const consumer of names) run.step("HandleGroupRequest", { consumer, broker: 0 })
  }
  run.step("StartConsumer", "b")
  handle(...(kind === "JoinGroup" ? "b" : "bbaa"))
  expect(run.step("AbandonGroupRequest", "b").state.connections.b?.late?.kind).toBe(kind)
  handle("b")
  if (kind === "SyncGroup") handle("b")
  expect(() => run.step("TimeOutGroupRequest", "b")).toThrow("not possible")
  run.step("HandleLateGroupRequest", { consumer: "b", broker: 0 }).step("TimeOutGroupRequest", "b")
  expect(run.settle().shows("groups-settle")).toBe(false)
})

test.each([
  ["kafkajs", ["orders-0"], []],
  ["java", ["orders-0", "orders-1"], ["refunds-0", "refunds-1"]],
])("two %s consumers with different topics own %j and %j", (client, ...owned) => {
  const run = new GroupRun({
    kafka: { topics: { orders: {}, refunds: {} } },
    consumers: { a: { client, topics: ["orders"] }, b: { client, topics: ["refunds"] } },
  })
  expect([run.state.consumers.a?.owned, run.state.consumers.b?.owned]).toEqual(owned)
  expect(run.settle().shows("groups-settle")).toBe(client === "kafkajs")
})

test.each([
  [
    { consumers: { old: {}, new: { client: "kafkajs", starts: "later" } } },
    "new fails with INCONSISTENT_GROUP_PROTOCOL if it joins old",
  ],
  [{ group: { maxSize: 1 } }, "room for 1 of a and b"],
  [{ consumers: { a: { instanceId: "s" }, b: { instanceId: "s" } } }, "a and b start with a shared instance id"],
])("the report of %j says: %s", (config, says) => {
  expect(describeClients(new GroupRun(config).world.config).slice(1)).toEqual([expect.stringContaining(says)])
})

test("the unused member id of a late JoinGroup expires while the retry is held", () => {
  const run = new GroupRun(
    { consumers: { a: {}, b: { starts: "later" } }, budgets: { records: 0, lateRequests: 1 } },
    "requests",
  )
  const arrival = { consumer: "b", broker: 0 }
  run.step("StartConsumer", "b").step("AbandonGroupRequest", "b")
  run.step("HandleGroupRequest", arrival).step("HandleGroupRequest", arrival).step("HandleLateGroupRequest", arrival)
  expect(run.settle().shows("groups-settle")).toBe(false)
})
