import { expect, test } from "vitest"
import { runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { committedVersion, newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

const partition = "orders-0"
const stored = (state: KraftCluster) => committedVersion(state).metadata.partitions[partition]

function failed(brokers: readonly number[], kraft: object = {}) {
  const model = threeReplicas({ diskFailures: 3, brokerCrashes: 1 }, { kraft })
  const faults = brokers.map((broker) => ["FailDisk", { broker, partition }] as const)
  return { model, after: runUntil(model, run(model, model.initial, ...faults)) }
}

test("a replica on a failed disk stays out of the ISR until its broker restarts", () => {
  const { model, after } = failed([1])
  expect(stored(after)?.isr.toSorted()).toEqual([2, 3])
  expect(canRun(model, after, "FailDisk", { broker: 1, partition })).toBe(false)
  const restarted = run(model, after, ["CrashBroker", { broker: 1 }], ["RestartBroker", { broker: 1 }])
  expect(stored(runUntil(model, restarted))?.isr).toContain(1)
})

test("it does not lead, even if no other replica can", () => {
  expect(stored(failed([1, 2, 3]).after)?.leader).toBeNull()
})

test("in 3.7.0 it comes back on another disk", () => {
  expect(stored(failed([1], { failedDirectory: "createsAgain" }).after)?.isr).toContain(1)
})

test("a broker with one directory stops", () => {
  expect(failed([1], { failedDirectory: "stopsBroker" }).after.brokers[1]?.status).toBe("crashed")
})

test("a controlled shutdown with a failed disk does not count as clean, so the replica does not stay eligible", () => {
  const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  const model = threeReplicas({ diskFailures: 1, controlledShutdowns: 1 }, { kafka: { brokers: 1, topics } })
  const broken = run(model, model.initial, ["FailDisk", { broker: 1, partition }], ["ShutDownBroker", { broker: 1 }])
  const stopped = runUntil(model, broken)
  const back = run(model, stopped, ["RestartBroker", { broker: 1 }], ["RegisterBroker", { broker: 1 }])
  expect([stopped, back].map((state) => newestVersion(state).metadata.partitions[partition]?.elr)).toEqual([[1], []])
})

test.each([
  ["together", 1],
  ["reportFirst", 2],
])("%s: after a heartbeat that reports the disk of a fenced broker 1, broker %i leads", (unfencingReport, leader) => {
  const model = threeReplicas({ sessionExpiries: 3, diskFailures: 1 }, { kraft: { unfencingReport } })
  const fenced = run(model, model.initial, ...[3, 2, 1].map((broker) => ["ExpireSession", { broker }] as const))
  const reported = run(model, fenced, ["FailDisk", { broker: 1, partition }], ["ReportOfflineReplicas", { broker: 1 }])
  expect(stored(runUntil(model, reported, ({ action }) => action === "Consume"))?.leader).toBe(leader)
})

test("the heartbeat that begins a controlled shutdown reports no disk", () => {
  const model = threeReplicas({ diskFailures: 1, controlledShutdowns: 1 })
  const stopping = run(model, model.initial, ["FailDisk", { broker: 1, partition }], ["ShutDownBroker", { broker: 1 }])
  const states = [stopping, run(model, stopping, ["SendHeartbeat", { broker: 1 }])]
  expect(states.map((state) => canRun(model, state, "ReportOfflineReplicas", { broker: 1 }))).toEqual([false, true])
})
