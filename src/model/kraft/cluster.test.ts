import { describe, expect, test } from "vitest"
import { goOn, threeReplicas } from "../../../test/drivers/kraft.ts"
import { run } from "../../../test/drivers/zookeeper.ts"
import type { Step } from "../../engine/index.ts"
import { committedVersion, newestVersion } from "./metadata-log.ts"
import type { KraftCluster } from "./state.ts"

const orders = (state: KraftCluster) => committedVersion(state).metadata.partitions["orders-0"]
const replica = (state: KraftCluster, broker: number) => state.replicas[`${broker}/orders-0`]
const readsOf =
  (broker: number) =>
  ({ action, choice }: Step): boolean =>
    action === "ReadMetadata" && (choice as { readonly broker: number }).broker === broker

test("a broker that is fenced while it runs goes on leading until it reads of it, and comes back", () => {
  const model = threeReplicas({ sessionExpiries: 1 })
  expect(orders(model.initial)).toMatchObject({ leader: 1, isr: expect.arrayContaining([1, 2, 3]) })
  const fenced = run(model, model.initial, ["ExpireSession", { broker: 1 }])
  const rest = goOn(model, fenced, readsOf(1))
  expect(orders(rest)).toMatchObject({ leader: 2 })
  expect(replica(rest, 1)?.leadership).not.toBeNull()
  const back = goOn(model, rest)
  expect(replica(back, 1)?.leadership).toBeNull()
  expect(orders(back)?.isr.toSorted()).toEqual([1, 2, 3])
})

test("a leader that reads two changes at once never learns of the leader in between", () => {
  const model = threeReplicas({ sessionExpiries: 1, preferredElections: 1 })
  const fenced = run(model, model.initial, ["ExpireSession", { broker: 1 }])
  const others = goOn(model, fenced, readsOf(1), (state) => replica(state, 2)?.leadership != null)
  const epoch = replica(model.initial, 1)?.leaderEpoch ?? 0
  const again = goOn(model, others, readsOf(1), (state) => orders(state)?.isr.length === 2)
  expect(replica(again, 1)).toMatchObject({ leaderEpoch: epoch, leadership: expect.anything() })
})

test("an administrator makes a replica outside the ISR the leader, if nobody else can lead", () => {
  const kraft = { eligibleLeaderReplicas: "off" }
  const model = threeReplicas({ brokerCrashes: 3, uncleanElections: 1 }, { kraft })
  const crash = (from: KraftCluster, broker: number) => goOn(model, run(model, from, ["CrashBroker", { broker }]))
  const elect = ["ElectUncleanLeader", { partition: "orders-0" }] as const
  const alone = crash(crash(model.initial, 2), 3)
  expect(() => run(model, alone, elect)).toThrow("not enabled")
  const back = goOn(model, run(model, crash(alone, 1), ["RestartBroker", { broker: 2 }]))
  expect(orders(back)).toMatchObject({ leader: null, isr: [1] })
  expect(orders(goOn(model, run(model, back, elect)))).toMatchObject({ leader: 2, isr: [2] })
})

describe("a controller that is replaced", () => {
  const asked = () => {
    const model = threeReplicas({ preferredElections: 1, controllerFailovers: 1 }, { start: "restarted" })
    expect(orders(model.initial)?.leader).toBe(2)
    const elected = run(model, model.initial, ["ElectPreferredLeader", { partition: "orders-0" }])
    return { model, elected, newest: newestVersion(elected).offset }
  }

  test("can lose what is not committed", () => {
    const { model, elected, newest } = asked()
    const after = run(model, elected, ["ChangeController", { keeps: newest - 1 }])
    expect(orders(goOn(model, after))).toMatchObject({ leader: 2 })
  })

  test("or the next one commits it", () => {
    const { model, elected, newest } = asked()
    const after = run(model, elected, ["ChangeController", { keeps: newest }])
    expect(orders(goOn(model, after))).toMatchObject({ leader: 1 })
  })
})

test("a broker that shuts down gives up its leaderships first, and its replica stays eligible", () => {
  const model = threeReplicas({ controlledShutdowns: 1 })
  const stopped = goOn(model, run(model, model.initial, ["ShutDownBroker", { broker: 1 }]))
  expect(stopped.brokers[1]?.status).toBe("crashed")
  expect(orders(stopped)).toMatchObject({ leader: 2, isr: expect.not.arrayContaining([1]) })
  expect(stopped.followers[1]?.stoppedCleanly).toBeGreaterThan(0)
})

test("a topic can be created again at once, and brokers replace their replicas", () => {
  const model = threeReplicas({ records: 1, topicsDeleted: 1, topicsCreated: 1 })
  const written = goOn(model, run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]))
  expect(replica(written, 2)?.log).toHaveLength(1)
  const again = run(
    model,
    written,
    ["DeleteTopic", { topic: "orders" }],
    ["CreateTopic", { topic: "orders", startIndex: 1 }],
  )
  const rest = goOn(model, again)
  for (const broker of [1, 2, 3]) expect(replica(rest, broker)).toMatchObject({ topicId: 2, log: [] })
  expect(rest.history.deletedTopicIds).toEqual([1])
})

test("a deleted topic is there again if a client asks a broker that does not know it any more", () => {
  const model = threeReplicas({ topicsDeleted: 1, missingTopicsCreated: 1 })
  const request = ["CreateMissingTopic", { broker: 2, client: 1, topic: "orders", startIndex: 0 }] as const
  const deleted = run(model, model.initial, ["DeleteTopic", { topic: "orders" }])
  expect(() => run(model, deleted, request)).toThrow("not enabled")
  const back = goOn(model, run(model, goOn(model, deleted), request))
  expect(replica(back, 1)).toMatchObject({ topicId: 2, log: [] })
  expect(back.history.returned).toEqual(["orders"])
})

test("the answer to a fetch of a deleted topic does not reach the next topic of that name", () => {
  const model = threeReplicas({ records: 1, topicsDeleted: 1, topicsCreated: 1 })
  const isAnswerTo3 = ({ action, choice }: Step): boolean =>
    action === "HandleFetchResponse" && (choice as { readonly follower: number }).follower === 3
  const produced = run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }])
  const answered = goOn(model, produced, isAnswerTo3)
  expect(answered.fetchChannels["broker1>broker3"]).toMatchObject([{ kind: "FetchResponse", topicId: 1 }])
  const again = run(
    model,
    answered,
    ["DeleteTopic", { topic: "orders" }],
    ["CreateTopic", { topic: "orders", startIndex: 0 }],
  )
  expect(replica(goOn(model, again), 3)).toMatchObject({ topicId: 2, log: [] })
})

test("a broker notices a new topic that looks like the one before it", () => {
  const model = threeReplicas({ topicsDeleted: 2, topicsCreated: 2 })
  const replaced = (from: KraftCluster) =>
    run(
      model,
      from,
      ["DeleteTopic", { topic: "orders" }],
      ["CreateTopic", { topic: "orders", startIndex: 0 }],
      ["CommitMetadata", {}],
      ["ReadMetadata", { broker: 1, upTo: "newest" }],
    )
  const once = replaced(model.initial)
  const twice = replaced(once)
  expect(orders(twice)).toEqual(orders(once))
  expect([once, twice].map((state) => replica(state, 1)?.topicId)).toEqual([2, 3])
})
