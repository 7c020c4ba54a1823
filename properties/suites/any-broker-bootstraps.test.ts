import { assertRuns, clusterRuns } from "quorate"
import { test } from "vitest"
import { testRaces } from "./races.ts"
import { basic, expectCaught, faultsAndTopicChanges, parameters } from "./runs.ts"

// A built-in liveness property: once faults stop, every broker gives a new client all brokers and partition leaders.
const property = "bootstrap-answers-agree"

const topics = {
  orders: { replicationFactor: 3, minInsyncReplicas: 2 },
  payments: { replicationFactor: 2, minInsyncReplicas: 1, exists: false },
}

// Every release with ZooKeeper violates the property with the bug deleted-topic-listed, so it is fixed here.
const kafka = { topics, spareBrokers: 1, missedDeletion: "dropped" } as const

const withSpareBroker = (bug = {}) =>
  clusterRuns(
    { model: "cluster", config: { kafka: { ...kafka, ...bug } }, properties: [property] },
    { ...basic, weights: { "delete-topic": 3, "add-broker": 10 }, maxEvents: 8 },
  )

test("ZooKeeper: any broker bootstraps a client", () => {
  assertRuns(withSpareBroker(), { ...parameters(25), cover: faultsAndTopicChanges })
})

test("ZooKeeper twin: the brokers do not learn of a new one (KAFKA-972)", () => {
  expectCaught(() => assertRuns(withSpareBroker({ brokerNews: "withStates" }), parameters(25)), property, 25)
})

// No event makes a broker load a snapshot. Every run ends with healing. With `uniform`, every possible step is equally likely.
testRaces({
  says: "any broker bootstraps a client",
  property,
  config: {
    kafka: { topics },
    prompt: ["clients", "fetches", "checkpoints", "elections"],
    budgets: { snapshotsLoaded: 4 },
  },
  bug: ["a broker that loads a snapshot keeps deleted topics (KAFKA-14894)", { kraft: { snapshotLoad: "merges" } }],
  options: { strategy: "uniform", depth: 40, healEvery: 1 },
  runs: 20,
})
