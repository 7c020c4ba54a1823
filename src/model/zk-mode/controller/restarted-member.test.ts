import { describe, expect, test } from "vitest"
import { inSyncReplicasHoldAcknowledgedRecords as holdRecords } from "../../../../properties/kafka/acknowledged-records-survive.ts"
import { clusterOf, isOf, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Model, Step } from "../../../engine/index.ts"
import type { ClusterState } from "../state.ts"

const topics = { orders: { replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1 } }
const handle = ["HandleAlterPartition", { broker: 2, controller: 1 }] as const
const write = ["ServeRequest", { server: 1, client: "broker1" }] as const
const crash = ["CrashBroker", { broker: 3 }] as const
const expire = ["ExpireLostSession", { client: "broker3" }] as const
const loseDisk = ["RestartBrokerWithoutDisk", { broker: 3 }] as const
const crashLeader = ["CrashBroker", { broker: 2 }] as const

/** Broker 2 leads, and has asked controller 1 to add broker 3 to the ISR. All replicas have an acknowledged record. */
function joining(brokerEpochInAlterPartition: string): { model: Model<ClusterState>; asked: ClusterState } {
  const model = clusterOf(
    { zookeeper: { servers: 1 }, kafka: { brokers: 3, clients: 1, topics, brokerEpochInAlterPartition } },
    { records: 1, brokerCrashes: 3, lostDisks: 1 },
  )
  const written = runUntil(
    model,
    run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]),
  )
  const hold = isOf(2, "HandleAlterPartition")
  return { model, asked: runUntil(model, run(model, written, crash, expire), { hold, healing: true }) }
}

const isOfController = (step: Step): boolean =>
  isOf(1, "HandleZooKeeper")(step) || (step.choice as { readonly client?: string }).client === "broker1"

describe.each([
  ["while the controller writes", [handle, crash, expire, loseDisk], false],
  ["before the controller learns of its crash", [crash, expire, loseDisk, handle], false],
  ["and registers again while the controller writes", [handle, crash, expire, loseDisk], true],
] as const)("a new ISR member loses its disk %s", (_, steps, registers) => {
  test.each([
    ["notSent", [2, 1, 3]],
    ["compared", [2, 1]],
  ])("%s: the ISR is %j", (rule, isr) => {
    const { model, asked } = joining(rule)
    const emptied = run(model, asked, ...steps)
    const stored = run(model, registers ? runUntil(model, emptied, { hold: isOfController }) : emptied, write)
    expect(storedState(stored, "orders-0")?.isr).toEqual(isr)
    expect(holdRecords.broken(stored) === null).toBe(rule === "compared")
    expect(storedState(runUntil(model, stored), "orders-0")?.isr).toEqual([2, 1, 3])
  })
})

test.each([
  ["is registered, with the request in flight", [crashLeader, crash], { "1/orders-0": 0 }],
  ["is registered, with the write in flight", [handle, crashLeader, crash], { "1/orders-0": 0 }],
  ["is not registered", [handle, crashLeader, crash, expire], {}],
] as const)("the records at risk if the leader crashes, and a new member without its disk %s", (_, steps, atRisk) => {
  const { model, asked } = joining("compared")
  expect(run(model, asked, ...steps, loseDisk).history.atRisk).toEqual(atRisk)
})
