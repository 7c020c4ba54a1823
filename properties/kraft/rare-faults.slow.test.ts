import { expect, test } from "vitest"
import { exhaustive } from "../../src/engine/index.ts"
import { noKraftBudgets } from "../../src/model/kraft/index.ts"
import type { MutantConfig } from "../mutants/mutant.ts"
import { fixedKraftRules, orders } from "../mutants/small-clusters.ts"
import { systems } from "../systems.ts"

const kraft = systems.find(({ name }) => name === "kraft")

/** The first violated property of a small cluster with these budgets, or `holds`. */
function verdictOf(
  topics: MutantConfig,
  budgets: MutantConfig,
  { kafka = {}, ...more }: MutantConfig = {},
  only?: string,
): string {
  if (kraft === undefined) throw new Error("no model kraft")
  const config = kraft.config.parse({
    kraft: fixedKraftRules,
    kafka: { brokers: 2, acks: ["all"], consumer: "idle", topics, ...(kafka as MutantConfig) },
    start: "settled",
    inFlight: "kept",
    prompt: ["clients", "control", "fetches", "checkpoints"],
    budgets: { ...noKraftBudgets, ...budgets },
    ...more,
  })
  const properties = [
    ...kraft.properties(config),
    ...(kraft.unpromised?.(config) ?? []).filter(({ name }) => name === only),
  ]
  const { verdict, violation } = exhaustive(
    kraft.model(config),
    properties.filter(({ kind }) => kind !== "sometimes"),
  )
  return violation?.property ?? verdict
}

const cold = { start: "cold", kafka: { brokers: 1, clients: 0 }, prompt: ["fetches", "checkpoints"] }

test("a record that retention has deleted is acknowledged when its producer sends it again", () => {
  const more = {
    kafka: { brokers: 1, producer: "idempotent" },
    inFlight: "dropped",
    prompt: ["control", "checkpoints"],
  }
  expect(verdictOf(orders(1, 1), { records: 1, retentions: 1, cuts: 1 }, more)).toBe("holds")
})

test("a consumer needs a record that retention has deleted at the follower only", () => {
  const more = { kafka: { consumer: "reads", consumerReplica: "follower", offsetReset: "earliest" } }
  expect(verdictOf(orders(2, 1), { records: 1, retentions: 1 }, more)).toBe("holds")
})

test("an eligible replica loses its last record, and has yet to register", () => {
  const more = { prompt: ["clients", "fetches", "checkpoints"] }
  expect(verdictOf(orders(2, 2), { records: 1, brokerCrashes: 1, lostTails: 1 }, more)).toBe("holds")
})

test("an orderly stop leaves no record that a loss of power could take", () => {
  expect(verdictOf(orders(2, 2), { records: 1, controlledShutdowns: 1, lostTails: 1 })).toBe("holds")
})

test("the last leader is elected without its last record, because no replica is eligible", () => {
  expect(verdictOf(orders(2, 2), { records: 1, brokerCrashes: 2, lostTails: 1 })).toBe("holds")
})

test("a partition has fewer replicas than min.insync.replicas after one is removed", () => {
  expect(verdictOf(orders(2, 2), { records: 1, replicasRemoved: 1 }, { kafka: { acks: ["1"] } })).toBe("holds")
})

test("min.insync.replicas falls while a record waits for a larger ISR", () => {
  const budgets = { records: 1, brokersRemoved: 1, configsAltered: 1 }
  const verdictWith = (kafka: MutantConfig) => verdictOf(orders(2, 2), budgets, { kafka: { acks: ["1"], ...kafka } })
  // Kafka has the bug `hidden-records` here.
  expect([verdictWith({}), verdictWith({ lowerMinIsr: "atOnce" })]).toEqual(["replicas-catch-up", "holds"])
})

test("a request for the same replicas as an earlier one waits for its commit", () => {
  const more = {
    kraft: { ...fixedKraftRules, grain: "raft", controllers: 2 },
    kafka: { clients: 0 },
    prompt: ["control", "elections", "fetches", "checkpoints"],
  }
  expect(verdictOf(orders(2, 1), { reassignments: 3 }, more)).toBe("holds")
})

test("a new controller lacks the deletion of a topic whose brokers have yet to start", () => {
  expect(verdictOf(orders(1, 1), { topicsDeleted: 1, controllerFailovers: 1 }, cold)).toBe("holds")
})

test("the only replica crashes before it has led", () => {
  expect(verdictOf(orders(1, 1), { brokerCrashes: 1 }, cold)).toBe("holds")
})

test.each(["settled", "restarted"])("a client that asks only known brokers outlives one of three (%s)", (start) => {
  const more = { kafka: { brokers: 3, metadataRecovery: "none" }, start }
  expect(verdictOf(orders(3, 2), { brokersRemoved: 1 }, more, "clients-recover")).toBe("holds")
})
