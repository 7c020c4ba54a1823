import { describe, expect, test } from "vitest"
import { served } from "../../../test/helpers/serve/served.ts"
import { errorCode } from "../../wire/kafka/errors.ts"
import { readRecords } from "../../wire/kafka/records.ts"

test.each([
  "crash 1",
  "stop 1",
  "restart 1",
  "lose-disk 1",
  "move orders-0",
  "expire-broker 1",
  "partition-network 1 controller",
  "cut 1 controller",
])("after %s, broker 2 leads and has the record", async (fault) => {
  const { cluster, write, values } = await served()
  await write("a")
  cluster.run(fault)
  expect([cluster.leaderOf("orders", 0), await write("b", { broker: 2 }), values()]).toEqual([2, 1, ["a", "b"]])
})

test.each([
  ["received", []],
  ["appended", []],
  ["done", ["b"]],
])("a leader that crashes when a write is %s leaves %j", async (moment, left) => {
  const { cluster, write, values, lines } = await served()
  cluster.run(`at produce 2 ${moment} crash it`)
  expect([await write("a"), await write("b")]).toEqual([0, "closed"])
  cluster.restart(1)
  cluster.moveLeader("orders", 0, 1)
  expect(values()).toEqual(["a", ...left])
  expect(lines).toEqual([`fired on broker 1: at produce 2 ${moment} crash it`])
})

test("the retry after a lost response is stored twice, unless its producer is idempotent", async () => {
  const { cluster, write, values } = await served()
  for (const [value, producer] of [
    ["a", undefined],
    ["b", { id: 7n, epoch: 0, sequence: 0 }],
  ] as const) {
    cluster.run("at Produce lose")
    expect(await write(value, { producer })).toBe("closed")
    await write(value, { producer })
  }
  expect(values()).toEqual(["a", "a", "b"])
})

test("a delayed request arrives although its connection has closed", async () => {
  const { cluster, write, values } = await served()
  cluster.at({ api: "Produce", moment: "received" }, (request) => [request.delay(20), request.lose()])
  expect(await write("late")).toBe("closed")
  await expect.poll(values, { timeout: 60_000 }).toEqual(["late"])
})

test("a follower that is held back makes writes wait", async () => {
  const { cluster, write, values } = await served({ set: { "replica.lag.time.max.ms": 600_000 } })
  cluster.holdBack(3)
  expect([await write("a", { timeoutMs: 1 }), values()]).toEqual(["REQUEST_TIMED_OUT", []])
  cluster.release(3)
  expect(values()).toEqual(["a"])
})

test("it leaves the ISR in time, and its unclean election loses an acknowledged record", async () => {
  const { cluster, write, values } = await served({ set: { "replica.lag.time.max.ms": 0 } })
  cluster.run("hold 3")
  expect([await write("a"), cluster.status().partitions["orders-0"]?.isr]).toEqual([0, [1, 2]])
  cluster.crash(2)
  expect(await write("b")).toBe("NOT_ENOUGH_REPLICAS")
  cluster.crash(1)
  expect(values).toThrow("orders-0 has no running leader")
  cluster.run("elect-unclean orders-0")
  expect(values()).toEqual([])
})

test("followers that fall behind together both join the ELR, so either can lead", async () => {
  const { cluster, write } = await served({ set: { "replica.lag.time.max.ms": 0 } })
  cluster.run("hold-leader 1")
  await write("a", { acks: 1 })
  await expect.poll(() => cluster.status().partitions["orders-0"]?.isr, { timeout: 60_000 }).toEqual([1])
  cluster.crash(3)
  cluster.crash(1)
  expect(cluster.leaderOf("orders", 0)).toBe(2)
})

test("a leader that is cut off from the controller still acknowledges acks=1, and loses the record", async () => {
  const { cluster, write, values } = await served()
  cluster.cut(1, "controller")
  expect(await write("a", { acks: 1 })).toBe(0)
  cluster.heal()
  expect([values(), await write("b")]).toEqual([[], "NOT_LEADER_OR_FOLLOWER"])
})

test("with a session timeout, a dead leader stays in the metadata", async () => {
  const { cluster, write } = await served({ set: { "broker.session.timeout.ms": 600_000 } })
  cluster.crash(1)
  cluster.cut(2, "clients")
  expect([cluster.status().partitions["orders-0"]?.leader, await write("a", { broker: 2 })]).toEqual([1, "closed"])
  cluster.expireBroker(1)
  expect(cluster.leaderOf("orders", 0)).toBe(2)
})

test("a long poll ends with the next record, and a follower responds from version 11 on", async () => {
  const { cluster, call, write } = await served()
  const request = { maxWaitMs: 600_000, minBytes: 1, topics: [{ topic: "orders", partitions: [{}] }] }
  const fetch = async (version: number) => (await call(2, "Fetch", request, version))?.responses[0]?.partitions[0]
  cluster.at({ api: "Fetch", moment: "appended" }, () => write("a"))
  expect(readRecords((await fetch(11))?.records ?? null)).toEqual([[0, "a", 0]])
  expect((await fetch(10))?.errorCode).toBe(errorCode("NOT_LEADER_OR_FOLLOWER"))
})

describe("coordinators", () => {
  const commit = (offset: number) => ({
    groupId: "__proto__",
    topics: [{ name: "orders", partitions: [{ committedOffset: BigInt(offset) }] }],
  })

  test("a new one has only the commits that were copied", async () => {
    const { cluster, call } = await served()
    cluster.run("at OffsetCommit 2 appended crash it")
    for (const offset of [5, 6]) await call(2, "OffsetCommit", commit(offset))
    expect(cluster.committedOffsets("__proto__")).toEqual({ "orders-0": 5 })
    await call(3, "OffsetDelete", { groupId: "__proto__", topics: [{ name: "orders", partitions: [{}] }] })
    expect(cluster.committedOffsets("__proto__")).toEqual({})
  })

  test.each([
    ["a fault", 600_000],
    ["its timeout", 1],
  ])("%s ends a session", async (cause, ms) => {
    const { cluster, call } = await served({
      topics: { orders: 1, other: 1 },
      set: { "group.consumer.session.timeout.ms": ms },
    })
    const member = {
      groupId: "my group",
      memberId: "m",
      rebalanceTimeoutMs: 1,
      subscribedTopicNames: ["orders"],
      topicPartitions: [],
    }
    expect((await call(2, "ConsumerGroupHeartbeat", member))?.assignment?.topicPartitions).toHaveLength(1)
    cluster.moveCoordinator("groups")
    if (cause === "a fault") cluster.run('expire-member "my group" m')
    await expect.poll(() => cluster.status().groups["my group"]?.state, { timeout: 60_000 }).toBe("Empty")
  })

  test.each([
    ["a fault", 600_000],
    ["its timeout", 1],
  ])("%s aborts a transaction", async (cause, transactionTimeoutMs) => {
    const { cluster, call, write, values } = await served()
    const transactionalId = "constructor"
    const { producerId: id = -1n } = (await call(3, "InitProducerId", { transactionalId, transactionTimeoutMs })) ?? {}
    expect(await write("aborted", { transactionalId, producer: { id, epoch: 0, sequence: 0 } })).toBe(0)
    await write("plain")
    cluster.crash(3)
    if (cause === "a fault") cluster.expireTransaction(transactionalId)
    await expect.poll(values, { timeout: 60_000 }).toEqual(["plain"])
    expect(cluster.records("orders", { isolation: "read_uncommitted" })).toHaveLength(2)
    expect(await write("fenced", { transactionalId, producer: { id, epoch: 0, sequence: 1 } })).toBe(
      "INVALID_PRODUCER_EPOCH",
    )
  })
})

test.each([
  ["crsh 1", "did you mean crash?"],
  ["crash", "expected crash BROKER"],
  ["at Produce crash 4", "expected a broker from 1 to 3, found 4"],
  ["move order-0", "did you mean orders?"],
  ["move orders-1", "expected a partition from 0 to 0"],
  ["at Prduce lose", "did you mean Produce?"],
  ["lose", "write: at Produce lose"],
  ["elect-unclean orders-0", "ELECTION_NOT_NEEDED"],
  ["expire-member g", "no session"],
])("%s is refused", async (command, message) => {
  const { cluster } = await served()
  expect(() => cluster.run(command)).toThrow(message)
})

test("an error in the function of a trigger is not lost", async () => {
  const { cluster, write } = await served()
  cluster.at({ api: "Produce" }, () => cluster.crash(9))
  await write("a")
  await expect(cluster.stop()).rejects.toThrow("found 9")
})
