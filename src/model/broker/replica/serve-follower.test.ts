import { describe, expect, test } from "vitest"
import {
  ordersPartition,
  ordersReplica,
  readsOf,
  runUntil,
  threeReplicas,
} from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"
import { kraftClusterConfig } from "../../kraft/index.ts"
import { createKraft } from "../../kraft/kraft.ts"
import type { Replica } from "../state.ts"
import { findRequestError, serveEpochEnd, serveLogRange } from "./serve-follower.ts"

const partition = "orders-0"
const commit = ["CommitMetadata", {}] as const
const read = ["ReadMetadata", { broker: 1, upTo: "newest" }] as const
const fetch = (follower: number) => ["HandleFetch", { follower, leader: 1, partition }] as const
const receive = (follower: number) => ["HandleFetchResponse", { follower, leader: 1, partition }] as const

test("a fetch at a known offset does not move the high watermark", () => {
  const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 } }
  const budgets = { records: 1, sessionExpiries: 1, configsAltered: 1 }
  const model = threeReplicas(budgets, { kafka: { brokers: 2, topics } })
  const produced = run(model, model.initial, ["Produce", { client: 1, partition, acks: "all" }])
  const replicated = run(model, produced, ["HandleProduce", { broker: 1, client: 1 }], fetch(2), receive(2))
  const alone = run(model, replicated, ["ExpireSession", { broker: 2 }], commit, read, fetch(2), receive(2))
  const lower = ["AlterMinInsyncReplicas", { topic: "orders", minInsyncReplicas: 1 }] as const
  const fetched = run(model, alone, lower, ["SendHeartbeat", { broker: 2 }], commit, read, fetch(2))
  expect(ordersReplica(fetched, 1)).toMatchObject({ highWatermark: 0, leadership: { followers: { 2: 1 } } })
})

test("a broker that has read no metadata since its start does not know the partition", () => {
  const model = threeReplicas({ brokerCrashes: 1 })
  const started = run(model, model.initial, ["CrashBroker", { broker: 1 }], ["RestartBroker", { broker: 1 }])
  const fetched = run(model, started, ["RetryFetch", { follower: 2, partition }], fetch(2))
  expect(fetched.fetchChannels["broker1>broker2"]).toMatchObject([{ result: { error: "NOT_LEADER" } }])
})

test("a replica on a failed disk rejects a request before it compares leader epochs", () => {
  const model = threeReplicas({ diskFailures: 1 })
  const replica = ordersReplica(run(model, model.initial, ["FailDisk", { broker: 2, partition }]), 2) ?? null
  const errors = [-1, 1].map((difference) => findRequestError(replica, (replica?.leaderEpoch ?? 0) + difference))
  expect(errors).toEqual(["NOT_LEADER", "NOT_LEADER"])
})

test("requests for offsets name a topic only, so a new topic of that name serves those about a deleted one", () => {
  const { behaviour } = createKraft(kraftClusterConfig.parse({})).kafka
  const replica = ordersReplica(threeReplicas({}).initial, 1) as Replica
  const request = { leaderEpoch: replica.leaderEpoch, epoch: replica.leaderEpoch, topicId: replica.topicId - 1 }
  expect(serveLogRange(behaviour, replica, request)).toMatchObject({ logStart: 0, logEnd: 0 })
  expect(serveEpochEnd(behaviour, replica, request)).toMatchObject({ end: { endOffset: 0 } })
})

describe("the broker epoch of a follower", () => {
  const isFetchOf2 = ({ action, choice }: Step): boolean =>
    action === "HandleFetch" && (choice as { readonly follower: number }).follower === 2

  /** The leader knows that broker 2 is unfenced and outside the ISR, but not that it has restarted since. */
  function restarted(kraft: object) {
    const model = threeReplicas({ sessionExpiries: 1, brokerCrashes: 1 }, { kraft })
    const unfenced = run(model, model.initial, ["ExpireSession", { broker: 2 }], ["SendHeartbeat", { broker: 2 }])
    const back = run(model, unfenced, commit, read, ["CrashBroker", { broker: 2 }], ["RestartBroker", { broker: 2 }])
    const fetching = runUntil(model, back, (step) => readsOf(1)(step) || isFetchOf2(step))
    return { model, fetched: run(model, fetching, fetch(2)) }
  }

  test("must be in the leader's metadata before the leader proposes that follower", () => {
    const { model, fetched } = restarted({})
    expect(ordersReplica(fetched, 1)?.leadership?.pending).toBeNull()
    expect(ordersPartition(runUntil(model, fetched))?.isr).toContain(2)
  })

  test("did not matter before KIP-903", () => {
    const { fetched } = restarted({ isrMemberEpochs: "ignored" })
    expect(ordersReplica(fetched, 1)?.leadership?.pending?.isr).toContain(2)
  })

  test("stays known to a leader in its next leader epoch, unless that follower is removed", () => {
    const model = threeReplicas({ freeReassignments: 1 })
    const moved = run(model, model.initial, ["ReassignPartition", { partition, replicas: [1, 2] }], commit, read)
    expect(ordersReplica(moved, 1)?.leaderEpoch).toBeGreaterThan(ordersReplica(model.initial, 1)?.leaderEpoch ?? 0)
    expect(ordersReplica(moved, 1)?.leadership?.followerEpochs).toEqual({ 2: moved.brokers[2]?.brokerEpoch })
  })

  test("reaches the leader if it changes while a fetch waits", () => {
    const budgets = { sessionExpiries: 1, registrationsRepeated: 1 }
    const model = threeReplicas(budgets, { kraft: { registeredAgain: "newEpoch" } })
    const renewed = run(model, model.initial, ["RegisterAgain", { broker: 2 }], commit)
    const fenced = run(model, renewed, ["LearnRegistration", { broker: 2 }], ["ExpireSession", { broker: 2 }])
    expect(ordersPartition(runUntil(model, fenced))?.isr).toContain(2)
  })
})
