import { describe, expect, test } from "vitest"
import {
  clusterOf,
  controllerOf,
  isOf,
  recordsAt,
  runUntil,
  storedState,
} from "../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import type { Model } from "../../../engine/index.ts"
import type { ClusterState } from "../../zk-mode/state.ts"

const partition = "orders-0"
const orders = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
const produce = ["Produce", { client: 1, partition, acks: "all" }] as const
const crash = (broker: number) => ["CrashBroker", { broker }] as const
const restart = (broker: number) => ["RestartBroker", { broker }] as const

const twoBrokers = (kafka: object, budgets: Record<string, number>) =>
  clusterOf({ zookeeper: { servers: 1 }, kafka: { brokers: 2, clients: 1, topics: { orders }, ...kafka } }, budgets)

/** Runs steps from the start, and lets the cluster come to rest after each. */
const oneByOne = (model: Model<ClusterState>, ...steps: Parameters<typeof run>[2][]): ClusterState =>
  steps.reduce((state, step) => runUntil(model, run(model, state, step)), model.initial)

describe("a follower that has forgotten a producer before its leader", () => {
  function fetched(followerSequence: string) {
    const kafka = { producer: "idempotent", producerState: "refused", followerSequence }
    const model = twoBrokers(kafka, { records: 2, retentions: 1 })
    return oneByOne(model, produce, ["DeleteOldRecord", { broker: 2, partition }], produce)
  }

  test("appends the next record", () => {
    const state = fetched("trusted")
    expect(recordsAt(state, 2, partition)).toEqual([2])
    expect(clusterHeals.broken(state)).toBeNull()
  })

  test("refuses it by KAFKA-6003, and leaves the ISR", () => {
    const state = fetched("checked")
    expect(recordsAt(state, 2, partition)).toEqual([])
    expect(storedState(state, partition)?.isr).toEqual([1])
    expect(clusterHeals.broken(state)).not.toBeNull()
  })
})

describe("a follower whose log has diverged below the start of its leader's log", () => {
  function returned(divergingBelowLogStart: string) {
    const kafka = { uncleanElection: "on", producer: "retries", divergingBelowLogStart }
    const model = twoBrokers(kafka, { records: 4, retentions: 2, brokerCrashes: 4 })
    const retention = ["DeleteOldRecord", { broker: 1, partition }] as const
    const firstAlone = [crash(2), produce, produce, produce, retention, retention, crash(1)]
    const secondAlone = [restart(2), produce, crash(2)]
    return oneByOne(model, ...firstAlone, ...secondAlone, restart(1), restart(2), crash(2), restart(2))
  }

  test("starts again at the leader's log start", () => {
    const state = returned("outOfRange")
    expect(recordsAt(state, 2, partition)).toEqual([3])
    expect(clusterHeals.broken(state)).toBeNull()
  })

  test("fails by KAFKA-12996, even after another restart", () => {
    const state = returned("diverging")
    expect(recordsAt(state, 2, partition)).toEqual([4])
    expect(state.replicas["2/orders-0"]?.fetcher?.state).toBe("failed")
    expect(clusterHeals.broken(state)).not.toBeNull()
  })
})

describe("a broker whose session expires while it creates the log of another partition", () => {
  function registeredAgain(failedLogCreation: string) {
    const budgets = { records: 1, brokerCrashes: 1, lostDisks: 1, sessionExpiries: 1, failedLogCreations: 1 }
    const model = twoBrokers({ topics: { orders, payments: orders }, failedLogCreation }, budgets)
    const down = oneByOne(model, ["Produce", { client: 1, partition: "payments-0", acks: "all" }], crash(2))
    const failure = { broker: 2, controller: controllerOf(down), partition: "payments-0" }
    const canFail = (state: ClusterState) => canRun(model, state, "FailToCreateLog", failure)
    const hold = isOf(2, "HandleLeaderAndIsr")
    const started = runUntil(model, run(model, down, ["RestartBrokerWithoutDisk", { broker: 2 }]), { hold })
    expect(canFail(started)).toBe(false)
    const expired = runUntil(model, run(model, started, ["ExpireSession", { client: "broker2" }]), {
      hold,
      until: canFail,
    })
    const state = runUntil(model, run(model, expired, ["FailToCreateLog", failure]))
    expect(recordsAt(state, 2, "payments-0")).toEqual([1])
    return state
  }

  test("follows both partitions once it has registered again", () => {
    expect(clusterHeals.broken(registeredAgain("skipsPartition"))).toBeNull()
  })

  test("has the leader epoch and no fetcher by KAFKA-9769", () => {
    const state = registeredAgain("abortsRequest")
    const leaderEpoch = storedState(state, partition)?.leaderEpoch
    expect(state.replicas["2/orders-0"]).toMatchObject({ leaderEpoch, fetcher: null })
    expect(clusterHeals.broken(state)).not.toBeNull()
  })
})
