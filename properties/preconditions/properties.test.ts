import { expect, test } from "vitest"
import { propertiesNamed } from "../../src/engine/index.ts"
import { configsByGrain } from "../../src/formats/spec/grains.ts"
import { propertiesByName } from "../../src/formats/spec/system.ts"
import { scenarioWith } from "../../test/helpers/model/small-configs.ts"
import { systems } from "../systems.ts"
import { clusterPreconditions, kraftPreconditions, zooKeeperPreconditions } from "./index.ts"

test.each(
  Object.entries({ cluster: clusterPreconditions, kraft: kraftPreconditions, zookeeper: zooKeeperPreconditions }),
)("every need of %s belongs to one of its properties", (model, needs) => {
  const names = systems
    .filter(({ name }) => name === model)
    .flatMap((system) => {
      const withOption = system.optionalPart ? [system.config.parse({ [system.optionalPart.key]: {} })] : []
      return [...configsByGrain(system), ...withOption].flatMap((config) => propertiesByName(system, config))
    })
    .map(({ name }) => name)
  expect(Object.keys(needs).filter((name) => !names.includes(name))).toEqual([])
})

const orders = (replicationFactor: number, minInsyncReplicas: number) => ({
  topics: { orders: { replicationFactor, minInsyncReplicas } },
})
const rack = { a: { processes: ["broker1", "broker2"], cuts: 0 } }

test.each([
  [true, "writes-go-on", { kafka: orders(3, 2), budgets: { brokerCrashes: 1 } }],
  [false, "writes-go-on", { kafka: orders(3, 2), budgets: { brokerCrashes: 2 } }],
  [false, "writes-go-on", { kafka: orders(3, 2), budgets: { brokerCrashes: 1, configsAltered: 1 } }],
  [false, "writes-go-on", { kafka: orders(3, 2), budgets: { cuts: 1 } }],
  [false, "writes-go-on", { kafka: orders(3, 2), sites: rack }],
  [true, "partitions-are-led", { kafka: orders(3, 2), sites: rack }],
  [false, "partitions-are-led", { kafka: orders(2, 1), budgets: { brokerCrashes: 1, slowFollowers: 1, records: 1 } }],
  [true, "clients-recover", { budgets: { brokerCrashes: 3, cuts: 2 } }],
  [false, "clients-recover", { kafka: orders(2, 2), budgets: { brokersRemoved: 1 } }],
  [true, "clients-recover", { kafka: orders(2, 1), budgets: { brokersRemoved: 1 } }],
  [false, "clients-recover", { kafka: orders(2, 1), budgets: { brokersRemoved: 1, preferredElections: 1 } }],
  [false, "clients-recover", { kafka: { clients: 0 } }],
  [true, "records-keep-their-order", { kafka: { pipelining: true, produceRequests: 2 } }],
  [true, "records-keep-their-order", { kafka: { producer: "idempotent" } }],
  [false, "records-keep-their-order", { kafka: { producer: "idempotent", clients: 2 } }],
  [true, "consumers-skip-nothing", { kafka: { offsetReset: "earliest" }, budgets: { records: 1 } }],
  [false, "consumers-skip-nothing", { budgets: { records: 1 } }],
])("%s: both modes judge %s with %j", (isJudged, property, given) => {
  for (const system of systems.filter(({ name }) => name === "cluster" || name === "kraft")) {
    const { budgets } = system.config.parse({}) as { readonly budgets: object }
    const none = Object.fromEntries(Object.keys(budgets).map((name) => [name, 0]))
    const config = system.config.parse({ ...given, budgets: { ...none, ...("budgets" in given && given.budgets) } })
    expect(system.properties(config).some(({ name }) => name === property)).toBe(isJudged)
  }
})

test("with links that stay cut, cluster-heals is guaranteed only in runs without a cut, and its name still selects all parts", () => {
  const { properties, allProperties } = scenarioWith("kraft", { cutLinks: "stay", start: "cold", budgets: { cuts: 1 } })
  const parts = propertiesNamed(allProperties, ["cluster-heals"]).map(({ name }) => name)
  expect(parts).toContain("metadata-spreads")
  expect(properties.filter(({ name, isConditional }) => parts.includes(name) && !isConditional)).toEqual([])
})
