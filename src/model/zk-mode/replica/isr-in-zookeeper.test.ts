import { expect, test } from "vitest"
import { leadersKnowTheirIsr } from "../../../../properties/kafka/leaders-know-their-isr.ts"
import { clusterOf, isOf, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"

/**
 * Broker 2 leads, and has written an ISR without broker 3. Its session ends before the response, and it registers again before
 * the controller, broker 1, looks.
 */
function afterExpiry(behaviour: Record<string, unknown>) {
  const topics = { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1 } }
  const model = clusterOf(
    {
      zookeeper: { servers: 1 },
      inFlight: "dropped",
      kafka: { brokers: 3, clients: 1, topics, isrChange: "zooKeeper", ...behaviour },
    },
    { records: 1, slowFollowers: 1, cuts: 1 },
  )
  const written = run(
    model,
    model.initial,
    ["Produce", { client: 1, partition: "orders-0", acks: "1" }],
    ["HandleProduce", { broker: 2, client: 1 }],
    ["ShrinkIsrOfSlowFollower", { leader: 2, follower: 3, partition: "orders-0" }],
    ["ServeRequest", { server: 1, client: "broker2" }],
    ["CutLink", { from: "zk1", to: "broker2", inFlight: "dropped" }],
    ["DisconnectFromZooKeeper", { broker: 2 }],
    ["ExpireLostSession", { client: "broker2" }],
    ["HealLink", { from: "zk1", to: "broker2" }],
  )
  expect(storedState(written, "orders-0")?.isr).toEqual([2, 1])
  const epoch = written.brokers[2]?.brokerEpoch ?? 0
  const registered = runUntil(model, written, {
    hold: isOf(1, "HandleZooKeeper"),
    until: ({ brokers }) => (brokers[2]?.brokerEpoch ?? 0) > epoch,
  })
  return runUntil(model, registered)
}

test("a leader repeats its write of an ISR in a new session, and learns that it had succeeded", () => {
  const rest = afterExpiry({ bounceDetection: "off" })
  expect(leadersKnowTheirIsr.broken(rest)).toBeNull()
  expect(clusterHeals.broken(rest)).toBeNull()
})

test("a leader that forgot the write kept an old version, until the controller noticed the new registration", () => {
  const rest = afterExpiry({ isrWriteInNewSession: "forgotten", bounceDetection: "off" })
  expect(leadersKnowTheirIsr.broken(rest)).toMatchObject({ leader: 2, known: [2, 1, 3], isr: [2, 1] })
  expect(leadersKnowTheirIsr.broken(afterExpiry({ isrWriteInNewSession: "forgotten" }))).toBeNull()
})
