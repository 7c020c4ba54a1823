import { expect, test } from "vitest"
import { always, exhaustive, explore, type Model, replay } from "../../src/engine/index.ts"
import { defineScenario } from "../../src/index.ts"
import { oneRecord } from "../../test/helpers/library/library-scenario.ts"
import type { KafkaClusterState } from "../kafka/stored-partitions.ts"
import { acknowledgedRecords, brokersOf, isrOf, leaderOf, logOf, partitionsOf } from "./partitions.ts"
import { quorumLogOf, sessionsOf, votesOf } from "./quorum.ts"

/** The first state with a condition, which both engines must see through their tracked views. */
function reach<S extends object>(model: Model<S>, isReached: (state: S) => boolean): S {
  const never = always<S>({ name: "never", says: "Never", broken: (state) => (isReached(state) ? {} : null) })
  expect(explore(model, [never], { extraRuns: 0, shrinkStatesMax: 0, certifyStatesMax: 0 }).verdict).toBe("violated")
  const steps = exhaustive(model, [never]).violation?.steps ?? []
  expect(steps).not.toEqual([])
  return replay(model, steps).states.at(-1) as S
}

test.each(["kraft", "cluster"] as const)("the partitions and sessions of %s", (name) => {
  const model: Model<KafkaClusterState> = defineScenario({ ...oneRecord, model: name }).model as never
  const state = reach(model, (one) =>
    partitionsOf(one).some(
      (partition) =>
        brokersOf(one).every(({ id, isUp }) => isUp && logOf(one, partition, id).records.length === 1) &&
        acknowledgedRecords(one, partition).length === 1,
    ),
  )
  expect(isrOf(state, "orders-0").toSorted()).toEqual([1, 2])
  expect(acknowledgedRecords(state, "orders-0")).toEqual([{ offset: 0, value: 1 }])
  expect(logOf(state, "orders-0", leaderOf(state, "orders-0") as number)).toMatchObject({
    records: [{ offset: 0, value: 1 }],
    logStartOffset: 0,
    logEndOffset: 1,
    highWatermark: 1,
  })
  const session = sessionsOf(state).find(({ owner }) => owner === "broker2")
  expect(session?.ephemerals.includes("/brokers/ids/2")).toBe(name === "cluster")
  expect(() => leaderOf(state, "orders")).toThrow("partitionsOf(state)")
  expect(() => logOf(state, "orders-0", 0)).toThrow("valid: 1, 2")
})

test("a partition that does not exist yet has no leader and no records", () => {
  const { initial } = defineScenario({
    model: "kraft",
    config: { kafka: { topics: { later: { exists: false } } } },
  }).model
  expect([partitionsOf(initial), leaderOf(initial, "later-0"), logOf(initial, "later-0", 1).records]).toEqual([
    [],
    null,
    [],
  ])
})

test.each(["raft", "voters"] as const)("the votes of KRaft with grain %s", (grain) => {
  const config = { ...oneRecord.config, kraft: { grain }, budgets: { controllerCrashes: 1 } }
  const { model } = defineScenario({ ...oneRecord, config })
  const next = Math.max(...votesOf(model.initial).map(({ epoch }) => epoch)) + 1
  const state = reach(model, (one) => votesOf(one).some(({ id }) => quorumLogOf(one, id).at(-1)?.epoch === next))
  const current = votesOf(state).filter(({ epoch }) => epoch === next)
  const leader = current.find(({ isLeader }) => isLeader)
  expect(current.map(({ votedFor }) => votedFor)).toEqual([leader?.id, leader?.id])
})

test.each(["atomic", "zab", "server"] as const)("the votes and sessions of ZooKeeper with grain %s", (grain) => {
  const { model } = defineScenario({
    model: "zookeeper",
    otherBudgets: 0,
    config: { clients: 1, zookeeper: { grain } },
  })
  const state = reach(model, (one) => votesOf(one).some(({ isLeader }) => isLeader) && sessionsOf(one).length > 0)
  const leader = votesOf(state).find(({ isLeader }) => isLeader)
  expect(votesOf(state).map(({ votedFor }) => votedFor)).toEqual(Array(3).fill(leader?.id))
  const [entry] = votesOf(state).flatMap(({ id }) => quorumLogOf(state, id).slice(-1))
  expect(() => partitionsOf(state as never)).toThrow("no Kafka partitions")
  expect(sessionsOf(state)).toEqual([{ id: entry?.position, owner: "client1", ephemerals: [] }])
})
