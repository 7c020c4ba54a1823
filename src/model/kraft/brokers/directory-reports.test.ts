import { describe, expect, test } from "vitest"
import { ordersPartition, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"
import { newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

type Event = readonly [action: string, choice: unknown]

const partition = "orders-0"
const reassign = (...replicas: number[]): Event => ["ReassignPartition", { partition, replicas }]
const elect: Event = ["ElectPreferredLeader", { partition }]
const failDisk: Event = ["FailDisk", { broker: 2, partition }]
const restart = (broker: number): Event[] => [
  ["CrashBroker", { broker }],
  ["RestartBroker", { broker }],
]
const isReport = ({ action }: Step): boolean => action === "AssignReplicasToDirs"

/** Broker 1 has the only replica. The cluster comes to rest after each event. */
function clusterWith(kraft: object, budgets: object = {}) {
  const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  const allowed = { freeReassignments: 2, preferredElections: 1, diskFailures: 1, brokerCrashes: 1, ...budgets }
  const model = threeReplicas(allowed, { kraft, kafka: { topics, consumer: "idle" } })
  const atRestAfter = (...events: readonly Event[]): KraftCluster =>
    events.reduce((state, event) => runUntil(model, run(model, state, event)), model.initial)
  return { model, atRestAfter }
}

describe.each(["atOnce", "reported"])("with directoryAssignment %s, an added replica whose disk fails", (mode) => {
  const { atRestAfter } = clusterWith({ directoryAssignment: mode })

  test("stays the leader", () => {
    expect(ordersPartition(atRestAfter(reassign(2, 1), elect, failDisk))).toMatchObject({ leader: 2, isr: [1, 2] })
  })

  test("fails over with the fix", () => {
    const fixed = clusterWith({ directoryAssignment: mode, addedReplica: "reported" })
    expect(ordersPartition(fixed.atRestAfter(reassign(2, 1), elect, failDisk))).toMatchObject({ leader: 1, isr: [1] })
  })

  test("fails over if its broker has restarted before", () => {
    expect(ordersPartition(atRestAfter(reassign(2, 1), ...restart(2), elect, failDisk))?.leader).toBe(1)
  })

  test("fails over if the replicas have changed again before, but not if they change afterwards", () => {
    expect(ordersPartition(atRestAfter(reassign(2, 1), elect, reassign(2, 1, 3), failDisk))?.leader).toBe(1)
    expect(ordersPartition(atRestAfter(reassign(2, 1), elect, failDisk, reassign(2, 1, 3)))?.leader).toBe(2)
  })
})

test("no replica is listed as unreported where no disk can fail", () => {
  const { atRestAfter } = clusterWith({}, { diskFailures: 0 })
  expect(atRestAfter(reassign(2, 1)).followers[2]).not.toHaveProperty("unreported")
})

describe("where reports are steps", () => {
  const budgets = { topicsDeleted: 2, topicsCreated: 1, controllerFailovers: 1 }
  const { model, atRestAfter } = clusterWith({ directoryAssignment: "reported" }, budgets)
  const deleteTopic: Event = ["DeleteTopic", { topic: "orders" }]
  const report = ["AssignReplicasToDirs", { broker: 2 }] as const
  const created = run(model, atRestAfter(deleteTopic), ["CreateTopic", { topic: "orders", startIndex: 1 }])
  const known = runUntil(model, created, isReport)

  test("a broker reports a new partition once it has read of it, which bumps the partition epoch", () => {
    expect(canRun(model, created, ...report)).toBe(false)
    const reported = runUntil(model, known)
    expect([known, reported].map((state) => ordersPartition(state)?.partitionEpoch)).toEqual([0, 1])
    expect(newestVersion(reported).metadata.brokers).toEqual(newestVersion(model.initial).metadata.brokers)
  })

  test("a report that a failover loses is sent again", () => {
    const lost = run(model, known, report, ["ChangeController", { keeps: known.metadataLog.committed }])
    expect(canRun(model, lost, ...report)).toBe(true)
  })

  test("a report of a directory that has failed since takes the replica out of the ISR", () => {
    const failed = runUntil(model, run(model, known, failDisk), isReport)
    expect([failed, runUntil(model, failed)].map((state) => ordersPartition(state)?.leader)).toEqual([2, null])
  })

  test("a deleted topic leaves nothing to report", () => {
    expect(newestVersion(run(model, known, deleteTopic)).metadata.brokers[2]).not.toHaveProperty("unassigned")
  })

  test("the report of one added replica makes the other broker report too", () => {
    const added = atRestAfter(reassign(1, 2, 3))
    expect(newestVersion(added).metadata.brokers[3]?.unassigned).toEqual({ [partition]: 1 })
    expect(newestVersion(atRestAfter(reassign(1, 2, 3), ...restart(2))).metadata.brokers[3]).not.toHaveProperty(
      "unassigned",
    )
  })
})

test("a report that ends the reassignment which removes its replica is not sent again when the replica is added back", () => {
  const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 2, exists: false } }
  const budgets = { topicsCreated: 1, replicasRemoved: 1, configsAltered: 1, sessionExpiries: 1, reassignments: 2 }
  const kraft = { directoryAssignment: "reported" }
  const model = threeReplicas(budgets, { kraft, kafka: { topics, uncleanElection: "on" } })
  const report = ["AssignReplicasToDirs", { broker: 3 }] as const
  const addedBack = run(
    model,
    model.initial,
    ["CreateTopic", { topic: "orders", startIndex: 2 }],
    ["RemoveReplica", { partition, broker: 1 }],
    ["CommitMetadata", {}],
    ["AlterMinInsyncReplicas", { topic: "orders", minInsyncReplicas: 1 }],
    ["ExpireSession", { broker: 3 }],
    ["ReassignReplica", { partition, from: 3, to: 1 }],
    ["ElectPeriodically", { partition }],
    ["ReadMetadata", { broker: 3, upTo: "next" }],
    report,
    ["ReassignReplica", { partition, from: 1, to: 3 }],
  )
  expect(canRun(model, addedBack, ...report)).toBe(false)
})

test("an added replica is reported if it changes its place among replicas without a directory", () => {
  const { model, atRestAfter } = clusterWith({ directoryAssignment: "reported" }, { freeReassignments: 3 })
  const reordered = atRestAfter(reassign(1, 2, 3), reassign(1, 3, 2))
  expect(newestVersion(reordered).metadata.brokers).toEqual(newestVersion(model.initial).metadata.brokers)
})
