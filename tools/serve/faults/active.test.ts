import { expect, test } from "vitest"
import { served } from "../../../test/helpers/serve/served.ts"

test("an undo ends only its own fault, even where two overlap", async () => {
  const { cluster, write } = await served()
  const first = cluster.inject("cut", 1, "clients")
  const second = cluster.inject("cut", 1, "clients")
  cluster.crash(3)
  first()
  first()
  expect(await write("a")).toBe("closed")
  second()
  expect([await write("b"), cluster.status().faults]).toEqual([0, ["crash 3"]])
})

test("the undo of an earlier crash leaves a later one alone", async () => {
  const { cluster } = await served()
  const undo = cluster.inject("crash", 2)
  cluster.restart(2)
  cluster.crash(2)
  undo()
  expect(cluster.status().brokers[2]).toBe("down")
})

test.each(["crash 2", "stop 2", "hold 2", "hold-leader 1", "cut 2 1", "cut 2 controller"])(
  "%s can be undone",
  async (fault) => {
    const { cluster, write } = await served({ set: { "min.insync.replicas": 3, "replica.lag.time.max.ms": 600_000 } })
    cluster.run(fault)
    expect(await write("a", { timeoutMs: 1 })).toMatch(/NOT_ENOUGH|TIMED_OUT/)
    cluster.run(`undo ${fault}`)
    expect(await write("b")).toBeTypeOf("number")
    expect(() => cluster.run("undo")).toThrow("no fault is active")
  },
)

test("without a majority of controllers, leaders serve and cannot move", async () => {
  const { cluster, write } = await served()
  cluster.run("crash-controller")
  cluster.crashController()
  expect([Object.values(cluster.status().controllers).sort(), await write("a")]).toEqual([
    ["down", "down", "standby"],
    0,
  ])
  expect(() => cluster.moveLeader("orders", 0)).toThrow("needs a majority")
  cluster.run("undo")
  cluster.moveLeader("orders", 0, 3)
  expect(cluster.status().partitions["orders-0"]).toMatchObject({ leader: 3, replicas: [3, 1, 2] })
})

test("the coordinators of a fresh cluster can move", async () => {
  const { cluster } = await served({}, [])
  cluster.run("move groups 1")
  expect([cluster.coordinatorOf("groups"), cluster.coordinatorOf("transactions")]).toEqual([1, 3])
})

test.each(["crash 2", "stop 2"])("a fresh cluster gets a coordinator after %s", async (fault) => {
  const { cluster } = await served({}, [])
  cluster.run(fault)
  expect([1, 3]).toContain(cluster.coordinatorOf("groups"))
})

test("an isolated controller is replaced, and returns when that is undone", async () => {
  const { cluster } = await served()
  const undo = cluster.inject("isolateController")
  cluster.crashController()
  expect(Object.values(cluster.status().controllers)).not.toContain("active")
  undo()
  expect(Object.values(cluster.status().controllers)).toContain("active")
})

test("produce stores each record once and in order through a failover", async () => {
  const { cluster, values } = await served()
  cluster.holdBack(3)
  const sent = ["a", "b"].map((value) => cluster.produce("orders", { value }))
  await new Promise(setImmediate)
  cluster.crash(1)
  cluster.release(3)
  expect([await Promise.all(sent), values()]).toEqual([
    [0, 1],
    ["a", "b"],
  ])
  cluster.crash(3)
  await expect(cluster.produce("orders", { value: "c" }, 0)).rejects.toThrow("NOT_ENOUGH_REPLICAS")
})
