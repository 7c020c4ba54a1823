import { join } from "node:path"
import fc from "fast-check"
import { expect, test } from "vitest"
import { explainViolation } from "../../src/commands/bugs/explain-violation.ts"
import { explore, propertiesNamed } from "../../src/engine/index.ts"
import { readBugs } from "../../src/formats/spec/bugs.ts"
import { readPlainConfiguration } from "../../src/formats/spec/configuration.ts"
import { configsByGrain } from "../../src/formats/spec/grains.ts"
import { findSystem } from "../../src/formats/spec/scenario.ts"
import { propertiesByName } from "../../src/formats/spec/system.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { scenarioWith, smallConfigs } from "../../test/small-configs.ts"
import { isThorough } from "../../test/thorough.ts"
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

test("with links that stay cut, cluster-heals is not guaranteed, and its name still selects all parts", () => {
  const { properties, allProperties } = scenarioWith("kraft", { cutLinks: "stay", start: "cold", budgets: { cuts: 1 } })
  const parts = propertiesNamed(allProperties, ["cluster-heals"]).map(({ name }) => name)
  expect(parts).toContain("metadata-spreads")
  expect(properties.filter(({ name }) => parts.includes(name))).toEqual([])
})

const bugs = isThorough ? readBugs(join(packageRoot, "spec/bugs")) : []

test.runIf(isThorough)("the scenario of a bug checks its property, unless no release of ZooKeeper gives it", () => {
  const unjudged = bugs.filter(({ document, model, property }) => {
    const system = findSystem(document, systems, model)
    return system.unpromised?.(readPlainConfiguration(document, system, systems)).some(({ name }) => name === property)
  })
  expect(unjudged.map(({ id }) => id).sort()).toEqual(["ZOOKEEPER-1675", "refused-client"])
})

test.runIf(isThorough).each(Object.entries(smallConfigs))(
  "only known defects break a property of %s whose need is met",
  (model, configs) => {
    const unexplained = fc.sample(configs, { seed: 7, numRuns: 30, unbiased: true }).flatMap((config) => {
      const scenario = scenarioWith(model, config)
      const properties = scenario.properties.filter(
        ({ kind, name }) => kind !== "sometimes" && scenario.system.needOf?.(name),
      )
      const { violation } = explore(scenario.model, properties, {
        runs: 10,
        depth: 40,
        seed: 1,
        healEvery: 1,
        extraRuns: 0,
      })
      const isFalse = violation !== undefined && explainViolation(violation, scenario, bugs).length === 0
      return isFalse ? [{ config, broken: violation.property }] : []
    })
    expect(unexplained).toEqual([])
  },
)
