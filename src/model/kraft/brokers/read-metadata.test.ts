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
import type { KraftCluster } from "../state.ts"

const listed = ({ metadata }: KraftCluster, broker: number) => metadata[broker]?.partitions["orders-0"]?.topicId
const commit = ["CommitMetadata", {}] as const
const read = (broker: number) => ["ReadMetadata", { broker, upTo: "newest" }] as const

describe("a broker that loads a snapshot", () => {
  const loaded = (kraft: object) => {
    const model = threeReplicas({ topicsDeleted: 1, topicsCreated: 1, snapshotsLoaded: 1 }, { kraft })
    const deleted = run(model, model.initial, ["DeleteTopic", { topic: "orders" }], commit)
    return { model, after: run(model, deleted, ["LoadSnapshot", { broker: 1 }]) }
  }

  test("forgets a topic that is not in it", () => {
    const { after } = loaded({})
    expect([listed(after, 1), ordersReplica(after, 1)]).toEqual([undefined, null])
  })

  test("keeps that topic under merges (KAFKA-14894), until there is another of the same name", () => {
    const { model, after } = loaded({ snapshotLoad: "merges" })
    expect([listed(after, 1), ordersReplica(after, 1)?.topicId]).toEqual([1, 1])
    const rest = runUntil(model, after)
    expect([1, 2, 3].map((broker) => listed(rest, broker))).toEqual([1, undefined, undefined])
    const created = run(model, rest, ["CreateTopic", { topic: "orders", startIndex: 0 }], commit, read(1))
    expect([listed(created, 1), ordersReplica(created, 1)?.topicId]).toEqual([2, 2])
  })
})

describe("a broker that reads at once of a deleted topic, a new one of that name, and its min.insync.replicas", () => {
  const readBy1 = (kraft: object) => {
    const model = threeReplicas({ topicsDeleted: 1, topicsCreated: 1, configsAltered: 1 }, { kraft })
    return run(
      model,
      model.initial,
      ["DeleteTopic", { topic: "orders" }],
      ["CreateTopic", { topic: "orders", startIndex: 0 }],
      ["AlterMinInsyncReplicas", { topic: "orders", minInsyncReplicas: 1 }],
      commit,
      read(1),
    )
  }

  test("has the new topic", () => {
    expect(listed(readBy1({}), 1)).toBe(2)
  })

  test("has the old one under alsoDeleted (KAFKA-19383), where there are eligible replicas to clear", () => {
    expect(listed(readBy1({ clearedTopics: "alsoDeleted" }), 1)).toBe(1)
    expect(listed(readBy1({ clearedTopics: "alsoDeleted", eligibleLeaderReplicas: "off" }), 1)).toBe(2)
  })
})

describe("a broker that starts", () => {
  const isRestart = ({ action }: Step): boolean => action === "RestartBroker"
  const restarted = (kraft: object, isTopicNew: boolean) => {
    const model = threeReplicas({ records: 1, brokerCrashes: 1, topicsDeleted: 1, topicsCreated: 1 }, { kraft })
    const written = run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }])
    const down = run(model, runUntil(model, written), ["CrashBroker", { broker: 3 }])
    const changed = isTopicNew
      ? run(model, down, ["DeleteTopic", { topic: "orders" }], ["CreateTopic", { topic: "orders", startIndex: 0 }])
      : down
    const started = run(model, runUntil(model, changed, isRestart), ["RestartBroker", { broker: 3 }])
    return runUntil(model, started, undefined, ({ followers }) => followers[3]?.position != null)
  }

  test("keeps its replicas, and replaces those of deleted topics", () => {
    expect(ordersReplica(restarted({}, false), 3)).toMatchObject({ topicId: 1, log: [expect.anything()] })
    expect(ordersReplica(restarted({}, true), 3)).toMatchObject({ topicId: 2, log: [] })
  })

  test("gets no replica of the new topic under deletedLast (KAFKA-14616)", () => {
    const kraft = { strayReplicas: "deletedLast" }
    expect(ordersReplica(restarted(kraft, false), 3)).toMatchObject({ topicId: 1, log: [expect.anything()] })
    expect(ordersReplica(restarted(kraft, true), 3)).toBeNull()
  })

  test("deletes its own replicas under inverted, and keeps the others (KAFKA-13127)", () => {
    const kraft = { strayReplicas: "inverted" }
    expect(ordersReplica(restarted(kraft, false), 3)).toBeNull()
    expect(ordersReplica(restarted(kraft, true), 3)).toMatchObject({ topicId: 1, log: [expect.anything()] })
  })
})

test("a leader that reads two changes at once never learns of the leader in between", () => {
  const model = threeReplicas({ sessionExpiries: 1, preferredElections: 1 })
  const fenced = run(model, model.initial, ["ExpireSession", { broker: 1 }])
  const others = runUntil(model, fenced, readsOf(1), (state) => ordersReplica(state, 2)?.leadership != null)
  const epoch = ordersReplica(model.initial, 1)?.leaderEpoch ?? 0
  const again = runUntil(model, others, readsOf(1), (state) => ordersPartition(state)?.isr.length === 2)
  expect(ordersReplica(again, 1)).toMatchObject({ leaderEpoch: epoch, leadership: expect.anything() })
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
  expect(ordersPartition(twice)).toEqual(ordersPartition(once))
  expect([once, twice].map((state) => ordersReplica(state, 1)?.topicId)).toEqual([2, 3])
})

describe("a leader that reads a higher min.insync.replicas together with a smaller ISR", () => {
  const highWatermarkWith = (kraft: object) => {
    const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
    const budgets = { records: 1, configsAltered: 1, sessionExpiries: 1 }
    const model = threeReplicas(budgets, { kraft, kafka: { brokers: 2, topics } })
    const after = run(
      model,
      model.initial,
      ["Produce", { client: 1, partition: "orders-0", acks: "all" }],
      ["HandleProduce", { broker: 1, client: 1 }],
      ["AlterMinInsyncReplicas", { topic: "orders", minInsyncReplicas: 2 }],
      ["ExpireSession", { broker: 2 }],
      commit,
      read(1),
    )
    expect(ordersPartition(after)).toMatchObject({ isr: [1], elr: [2] })
    return ordersReplica(after, 1)?.highWatermark
  }

  test("commits a record that the eligible replica lacks", () => {
    expect(highWatermarkWith({})).toBe(1)
  })

  test("does not under beforePartitions", () => {
    expect(highWatermarkWith({ raisedMinIsr: "beforePartitions" })).toBe(0)
  })
})

describe("a leader that loads a snapshot", () => {
  const partition = "orders-0"
  const load = ["LoadSnapshot", { broker: 1 }] as const

  test.each([
    ["dropsPending", null],
    ["keepsPending", { isr: [1, 3] }],
  ])("%s: applies an unchanged partition again, which leaves %j pending", (knownChange, pending) => {
    const budgets = { records: 1, slowFollowers: 1, registrationsRepeated: 1, snapshotsLoaded: 1 }
    const model = threeReplicas(budgets, { kraft: { knownChange } })
    const produced = run(model, model.initial, ["Produce", { client: 1, partition, acks: "all" }])
    const shrink = ["ShrinkIsrOfSlowFollower", { leader: 1, follower: 2, partition }] as const
    const shrunk = run(model, produced, ["HandleProduce", { broker: 1, client: 1 }], shrink)
    const loaded = run(model, shrunk, ["RegisterAgain", { broker: 3 }], commit, load)
    expect(ordersReplica(loaded, 1)?.leadership?.pending).toEqual(pending)
  })

  function removedWith(kraft: object) {
    const model = threeReplicas({ replicasRemoved: 1, snapshotsLoaded: 1, brokerCrashes: 1 }, { kraft })
    const loaded = run(model, model.initial, ["RemoveReplica", { partition, broker: 1 }], commit, load)
    const crashed = (broker: number) => runUntil(model, run(model, loaded, ["CrashBroker", { broker }]))
    return { model, loaded, crashed }
  }

  test("overlooks that it was removed, also at later changes, until it restarts", () => {
    const { model, crashed } = removedWith({})
    expect(ordersReplica(crashed(2), 1)?.leadership).toBeTruthy()
    expect(ordersReplica(runUntil(model, run(model, crashed(1), ["RestartBroker", { broker: 1 }])), 1)).toBeNull()
  })

  test("deletes its replica under noticed", () => {
    expect(ordersReplica(removedWith({ removalInSnapshot: "noticed" }).loaded, 1)).toBeNull()
  })
})
