// What a cluster gets for the settings that it omits.

import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { parseOverride } from "../../src/formats/spec/overrides.ts"
import { doubtGuess, resolveCluster, stateGuess } from "../../src/formats/spec/resolve-cluster.ts"
import { findSystem } from "../../src/formats/spec/scenario.ts"
import { createDocument } from "../../src/support/yaml/document.ts"

function resolve(data: { model?: string; extends?: string; config?: object }, ...sets: readonly string[]) {
  const document = createDocument(data, "c.yaml")
  const system = findSystem(document, systems, data.model ?? "kraft")
  return resolveCluster(document, system, { overrides: sets.map(parseOverride) })
}

const weak = { replicationFactor: 1, minInsyncReplicas: 1 }
const safe = { replicationFactor: 3, minInsyncReplicas: 2 }

test.each([
  ["kraft", "4.4.0", { acks: ["all"], producer: "idempotent", uncleanElection: "off" }],
  ["cluster", "3.9", { acks: ["all"], producer: "idempotent", uncleanElection: "off" }],
  ["cluster", "2.8.2", { acks: ["1"], producer: "retries", uncleanElection: "off" }],
  ["cluster", "0.10.2", { acks: ["1"], producer: "givesUp", uncleanElection: "on" }],
])("%s on %s has Kafka's defaults, or the recommended values", (model, profile, kafka) => {
  const common = { produceRequests: 5, pipelining: true, autoCreateTopics: "on", autoLeaderRebalance: true }
  const config = { kafka: { profile } }
  expect(resolve({ model, config }).config).toMatchObject({ kafka: { ...kafka, ...common, topics: { orders: weak } } })
  const producer = profile === "0.10.2" ? "givesUp" : "idempotent"
  expect(resolve({ model, extends: "recommended", config }).config).toMatchObject({
    kafka: { acks: ["all"], producer, uncleanElection: "off", ...common, topics: { orders: safe } },
  })
})

test("consumers and the offsets topic have Kafka's defaults", () => {
  expect(resolve({ config: { transactions: { application: "commits-offsets" } } }).config).toMatchObject({
    transactions: { isolationLevel: "read_uncommitted", offsetReset: "latest", offsetsTopic: { minInsyncReplicas: 1 } },
  })
})

test("no topic name is special, however the topic is added", () => {
  const topics = { orders: weak, payments: { ...weak, partitions: 1 } }
  expect(resolve({ config: { kafka: { topics: ["orders", "payments"] } } }).config).toMatchObject({ kafka: { topics } })
  for (const set of [
    "kafka.topics=[orders, payments]",
    "kafka.topics.payments={}",
    "kafka={topics: [orders, payments]}",
  ])
    expect(resolve({}, set).config).toMatchObject({ kafka: { topics } })
})

test("a written value outranks a recommended one", () => {
  const config = { kafka: { acks: 1, topics: { a: { replicationFactor: 2 }, b: {} } } }
  expect(resolve({ extends: "recommended", config }, "kafka.topics.b.minInsyncReplicas=1").config).toMatchObject({
    kafka: {
      acks: ["1"],
      producer: "retries",
      topics: { a: { ...safe, replicationFactor: 2 }, b: { ...safe, minInsyncReplicas: 1 } },
    },
  })
})

test.each([
  [{}, [], [1, 3]],
  [{ brokers: 2 }, [], [1, 2]],
  [{ topics: { a: { replicationFactor: 2 }, b: {} } }, [], [1, 3]],
  [{ brokers: 1 }, [], undefined],
  [{ "default.replication.factor": 1 }, [], undefined],
  [{ topics: { a: { replicas: [[1]] } } }, [], undefined],
  [{}, ["default.replication.factor=2"], undefined],
])("with %j and %j, the replication factor may be %j", (kafka, sets, values) => {
  expect(resolve({ config: { kafka } }, ...sets).guess?.values).toEqual(values)
})

test("stating a guess changes only the topics without a value", () => {
  const data = { config: { kafka: { topics: { a: { replicationFactor: 2 }, b: {} } } } }
  const { guess = { key: "", values: [] } } = resolve(data)
  const stated = resolve(stateGuess(data, guess, 3))
  expect(stated.config).toMatchObject({
    kafka: { topics: { a: { replicationFactor: 2 }, b: { replicationFactor: 3 } } },
  })
  expect(stated.guess).toBeUndefined()
  expect(doubtGuess(guess, ["r1 is lost", "nothing is lost"]).says).toContain(
    "with 1, Kafka's default, r1 is lost; with 3, nothing is lost",
  )
})
