import { expect, test } from "vitest"
import { clusterOf, recordsAt, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"

const broker = { broker: 1 }
const partition = "orders-0"

/** One broker with one acknowledged record. */
function written(behaviour: object) {
  const topics = { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  const model = clusterOf(
    { zookeeper: { servers: 1 }, kafka: { brokers: 1, topics, ...behaviour } },
    { records: 1, brokerCrashes: 1, lostTails: 1, controlledShutdowns: 1, interruptedLoads: 1 },
  )
  return {
    model,
    state: runUntil(model, run(model, model.initial, ["Produce", { client: 1, partition, acks: "all" }])),
  }
}

test.each([
  ["withDirectory", false],
  ["fileOnly", true],
])("with segmentFlush %s, a loss of power can take a flushed record: %s", (segmentFlush, canLose) => {
  const { model, state } = written({ flushesEveryRecord: true, segmentFlush })
  expect(canRun(model, run(model, state, ["CrashBroker", broker]), "RestartBrokerWithoutTail", broker)).toBe(canLose)
})

test.each([
  ["rebuildsIndexes", 1],
  ["trustsIndexes", 0],
])("a broker that %s after an interrupted load keeps %i of its records", (interruptedLoad, kept) => {
  const { model, state } = written({ interruptedLoad })
  expect(canRun(model, run(model, state, ["CrashBroker", broker]), "CrashWhileLoadingLogs", broker)).toBe(false)
  const stopped = runUntil(model, run(model, state, ["ShutDownBroker", broker]))
  const after = runUntil(model, run(model, stopped, ["CrashWhileLoadingLogs", broker]), { healing: true })
  expect(recordsAt(after, 1, partition)).toHaveLength(kept)
})
