import { expect, test } from "vitest"
import {
  clusterOf,
  recordsAt,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { ClusterState } from "../state.ts"

const orders = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
const isInLastPhase = ({ controllers }: ClusterState): boolean => controllers[1]?.states["orders-0"]?.leaderEpoch === 2

test.each([
  ["twoWrites", 2],
  ["oneWrite", null],
])("if the target replicas fail at the end of a reassignment with %s, the leader is %s", (reassignmentEnd, leader) => {
  const budgets = { reassignments: 1, records: 1, brokerCrashes: 2 }
  const model = clusterOf({ ...threeReplicas({ topics: { orders }, reassignmentEnd }), inFlight: "dropped" }, budgets)
  const asked = run(model, model.initial, ["ReassignReplica", { broker: 1, partition: "orders-0", from: 2, to: 3 }])
  const withoutZooKeeper = (from: ClusterState) =>
    runUntil(model, from, { hold: ({ action }) => action === "ServeRequest" })
  const ending = withoutZooKeeper(runUntil(model, asked, { until: isInLastPhase }))
  const written = withoutZooKeeper(run(model, ending, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]))
  expect(written.replicas["1/orders-0"]?.highWatermark).toBe(1)

  const failed = runUntil(model, run(model, written, ["CrashBroker", { broker: 1 }], ["CrashBroker", { broker: 3 }]))
  expect(recordsAt(failed, 2, "orders-0") ?? []).toEqual([])
  expect(storedState(failed, "orders-0")?.leader).toBe(leader)
})
