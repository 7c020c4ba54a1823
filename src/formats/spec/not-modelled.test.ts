import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { parseText } from "../../support/yaml/document.ts"
import { parseOverride } from "./overrides.ts"
import { buildScenario } from "./scenario.ts"

const read = (text: string, ...set: readonly string[]) =>
  buildScenario(parseText(`about: Mine\n${text}`, "mine.yaml"), systems, set.map(parseOverride))

/** A setting in its place gets a note, and any other key an error. */
function listMessages(text: string, ...set: readonly string[]): string {
  try {
    return read(text, ...set).notes.join("\n")
  } catch (error) {
    return String(error)
  }
}

test.each([
  ["tiered storage", "config: { kafka: { topics: { orders: { remote.storage.enable: true } } } }"],
  ["tiered storage", "config: { kafka: { topics: { orders: { local.retention.ms: 1000 } } } }"],
  ["tiered storage", "config: { kafka: { remote.log.storage.system.enable: true } }"],
  ["tiered storage", "config: { kafka: { remote: { log: { storage: true } } } }"],
  ["tiered storage", "config: { tieredStorage: true }"],
  ["tiered storage", "remote.storage.enable: true"],
  ["share groups", "config: { kafka: { group.share.enable: true } }"],
  ["share groups", "config: { budgets: { share.version: 1 } }"],
])("%s is named as not modelled: %s", (feature, text) => {
  for (const model of ["cluster", "kraft"])
    expect(listMessages(`model: ${model}\n${text}`)).toMatch(new RegExp(`${feature} (is|are) not modelled`))
})

test.each([
  ["tiered storage", "remote.storage.enable=true"],
  ["tiered storage", "kafka.topics.orders.remote.storage.enable=true"],
  ["tiered storage", "kraft.remote.log.storage.system.enable=true"],
  ["share groups", "kafka.share.auto.offset.reset=earliest"],
])("%s is named as not modelled: --set %s", (feature, set) => {
  expect(listMessages("model: kraft", set)).toMatch(new RegExp(`${feature} (is|are) not modelled`))
})

test("a topic can have a name that begins like such a setting", () => {
  const topics = "config: { start: cold, kafka: { topics: [remote.orders, shares] } }"
  const { config } = read(`model: kraft\n${topics}`, "kafka.topics.remote.orders.partitions=2")
  expect(config).toMatchObject({ kafka: { topics: { "remote.orders": { partitions: 2 }, shares: { partitions: 1 } } } })
})
