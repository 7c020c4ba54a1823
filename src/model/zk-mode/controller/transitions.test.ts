import { expect, test } from "vitest"
import { createKafka } from "../../broker/config.ts"
import { kafkaConfig, type ZkKafka } from "../kafka.ts"
import { isrInZooKeeper } from "../replica/change-isr.ts"
import type { StoredPartition, ZkController } from "./state.ts"
import { planTransitions } from "./transitions.ts"

const orders = { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 } }
const kafkaWith = (behaviour: Record<string, unknown> = {}): ZkKafka =>
  createKafka(kafkaConfig.parse({ topics: orders, ...behaviour }), isrInZooKeeper)
const kafka = kafkaWith()

const stored: StoredPartition = { leader: 1, leaderEpoch: 4, isr: [1, 2, 3], controllerEpoch: 2, version: 9 }

/** A controller of epoch 2 that knows one partition of brokers 1, 2 and 3. */
const controller = (live: readonly number[], state: StoredPartition | null): ZkController => ({
  epoch: 2,
  epochVersion: 2,
  queue: [],
  task: null,
  starting: {},
  live: Object.fromEntries(live.map((broker) => [broker, broker])),
  shuttingDown: [],
  leaving: null,
  topics: { orders: { topicId: 1, assignment: [[1, 2, 3]], version: 0 } },
  states: state === null ? {} : { "orders-0": state },
  deletions: {},
  reassignments: {},
})

const next = (live: readonly number[], state: StoredPartition | null, behaviour: ZkKafka = kafka) =>
  planTransitions(behaviour, controller(live, state)).map((transition) => transition.next)

test("a partition whose replicas are all alive needs no change", () => {
  expect(next([1, 2, 3], stored)).toEqual([])
})

test("a new partition gets its first live replica as leader, in epoch 0, and a new node", () => {
  expect(planTransitions(kafka, controller([2, 3], null))).toEqual([
    { partition: "orders-0", next: { leader: 2, isr: [2, 3], leaderEpoch: 0, controllerEpoch: 2 }, expected: null },
  ])
})

test("a new partition without live replicas waits", () => {
  expect(next([], null)).toEqual([])
})

test("a dead leader is replaced in a new epoch, conditional on the version that was read", () => {
  expect(planTransitions(kafka, controller([2, 3], stored))).toEqual([
    { partition: "orders-0", next: { leader: 2, isr: [2, 3], leaderEpoch: 5, controllerEpoch: 2 }, expected: 9 },
  ])
})

test("a dead follower leaves the ISR, also in a new epoch", () => {
  expect(next([1, 3], stored)).toEqual([{ leader: 1, isr: [1, 3], leaderEpoch: 5, controllerEpoch: 2 }])
})

test("a dead leader that nobody can replace is cleared, and the ISR keeps a member", () => {
  const alone = { ...stored, isr: [1] }
  expect(next([2, 3], alone)).toEqual([{ leader: null, isr: [1], leaderEpoch: 5, controllerEpoch: 2 }])
  expect(next([2, 3], { ...alone, leader: null })).toEqual([])
})

test("a partition without a leader gets one when a member of its ISR returns", () => {
  const offline = { ...stored, leader: null, isr: [1] }
  expect(next([1, 2], offline)).toEqual([{ leader: 1, isr: [1], leaderEpoch: 5, controllerEpoch: 2 }])
})

test("with unclean election any live replica can lead, alone in the ISR", () => {
  const unclean = kafkaWith({ uncleanElection: "on" })
  const alone = { ...stored, isr: [1] }
  expect(next([3], alone, unclean)).toEqual([{ leader: 3, isr: [3], leaderEpoch: 5, controllerEpoch: 2 }])
})

test("brokers that are left alone stay in the ISR, and stay the leader if nobody can replace them", () => {
  const after = (live: readonly number[], leftAlone: readonly number[]) =>
    planTransitions(kafka, { ...controller(live, stored), leftAlone }).map((transition) => transition.next)
  expect(after([], [1, 2, 3])).toEqual([])
  expect(after([1, 3], [2])).toEqual([])
  expect(after([3], [2])).toMatchObject([{ leader: 3, isr: [3] }])
  expect(after([], [2, 3])).toMatchObject([{ leader: null, isr: [2, 3], leaderEpoch: 5 }])
})

test("a state that a later controller has written stays the same", () => {
  expect(next([2, 3], { ...stored, controllerEpoch: 3 })).toEqual([])
})

test("a topic that is being deleted gets no new leaders", () => {
  expect(planTransitions(kafka, { ...controller([2, 3], stored), deletions: { orders: null } })).toEqual([])
})

test("under wrong behaviour an election keeps the epoch, or a dead leader stays", () => {
  expect(next([2, 3], stored, kafkaWith({ electionEpoch: "kept" }))).toMatchObject([{ leader: 2, leaderEpoch: 4 }])
  expect(next([2, 3], { ...stored, isr: [1] }, kafkaWith({ offlineLeader: "kept" }))).toEqual([])
})
