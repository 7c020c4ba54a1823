import { expect, test } from "vitest"
import { administer, type ClusterState, cluster, clusterConfig } from "../../src/model/zk-mode/index.ts"
import { runUntil, storedState } from "../../test/helpers/clusters/cluster.ts"
import { reassignmentsEnd } from "../administration/reassignments-end.ts"
import { isrWithinReplicas } from "./isr-within-replicas.ts"
import { storedPartitions } from "./stored-partitions.ts"
import { brokersHeal } from "./unhealed-brokers.ts"

const partition = "orders-0"
const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
const config = clusterConfig.parse({ zookeeper: { servers: 1 }, kafka: { brokers: 3, topics }, start: "settled" })
const model = cluster(config)
const reassign = (state: ClusterState, ...replicas: number[]): ClusterState =>
  administer(config, state, "orders", { is: "reassign", partition: 0, replicas }).state

test("a reassignment that only adds a replica must end too", () => {
  const open = runUntil(model, reassign(model.initial, 1, 2), { hold: ({ action }) => action === "HandleFetch" })
  for (const property of [reassignmentsEnd, brokersHeal.find(({ name }) => name === "reassignments-complete")]) {
    expect(property?.broken(open)).toMatchObject({ adding: [2] })
    expect(property?.broken(runUntil(model, open))).toBeNull()
  }
})

test("a complete reassignment does not exempt its new replica when a later one removes it", () => {
  const removed = reassign(runUntil(model, reassign(model.initial, 1, 2)), 1)
  expect(removed.history.reassigned[partition]?.added).toEqual([])
})

test("a withdrawn replica may stay in the ISR only until the next reassignment ends", () => {
  const open = runUntil(model, reassign(model.initial, 1, 2, 3), {
    hold: ({ choice }) => (choice as { readonly follower?: number } | null)?.follower === 3,
  })
  const until = (state: ClusterState): boolean => storedPartitions(state)[0]?.replicas.length === 1
  const withdrawn = runUntil(model, reassign(open, 1), { until })
  expect(storedState(withdrawn, partition)?.isr).toContain(2)
  expect(isrWithinReplicas.broken(withdrawn)).toBeNull()
  expect(runUntil(model, withdrawn).history.reassigned[partition]?.added).toEqual([])
})
