import { expect, test } from "vitest"
import { selectProperties } from "../../src/commands/check/chosen-properties.ts"
import { exhaustive, type Property } from "../../src/engine/index.ts"
import { findScenario } from "../../src/formats/spec/find-scenario.ts"
import { goalToProperty } from "../../src/formats/spec/goal.ts"
import { parseOverride } from "../../src/formats/spec/overrides.ts"
import { buildScenario, readScenario } from "../../src/formats/spec/scenario.ts"
import { storyText } from "../../src/formats/trace/story-text.ts"
import { parseText } from "../../src/support/yaml/document.ts"
import { systems } from "../systems.ts"
import { forbid } from "./facts.ts"

const scenario = (config: string) =>
  buildScenario(
    parseText(`model: consumer-groups\nabout: x\notherBudgets: 0\nconfig: { ${config} }`, "s.yaml"),
    systems,
  )

test.each(["slow-handler", "skipped-at-latest", "librdkafka-auto-commit"])("the fix that %s names works", (name) => {
  const read = (...set: string[]) =>
    readScenario(findScenario(name).path, systems, { overrides: set.map(parseOverride) })
  const { model, properties } = read()
  const { violation } = exhaustive(model, properties)
  const fixed = read(/Fix:.*--set\s+(\S+)/s.exec(violation ? storyText(model, violation) : "")?.[1] ?? "")
  expect(exhaustive(fixed.model, fixed.properties).verdict).toBe("holds")
})

test.each([
  ["two-consumers-own-a-partition", "consumerPauses: 1"],
  ["a-removed-member-returns", "consumerPauses: 1, coordinatorChanges: 1"],
  ["a-group-offset-falls", "records: 2, lateRequests: 1"],
  ["a-stable-group-leaves-a-partition-unread", "consumerCrashes: 1"],
  ["a-record-is-processed-again", "records: 1, consumerCrashes: 1"],
])("%s is asked for with %s, and has a short story", (name, budgets) => {
  const { model, properties } = scenario(
    `kafka: { topics: { orders: { partitions: 1 } } }, group: { auto.offset.reset: earliest }, prompt: [log, answers, callbacks, polls], budgets: { ${budgets} }`,
  )
  const goals = properties.flatMap((one) =>
    one.kind === "sometimes" && one.name === name ? [goalToProperty(one)] : [],
  )
  expect(exhaustive(model, goals).violation?.length).toBeLessThan(14)
})

test.each([
  ["cooperative-sticky", ["cooperative-sticky"]],
  ["org.apache.kafka.clients.consumer.CooperativeStickyAssignor", ["cooperative-sticky"]],
  ['"range,roundrobin"', ["range", "roundrobin"]],
  ["[RangeAssignor, StickyAssignor]", ["range", "sticky"]],
])("a scenario takes Kafka's keys, with the strategy %s", (strategy, assignors) => {
  const { config } = scenario(
    `group: { enable.auto.commit: "false" }, consumers: { a: { partition.assignment.strategy: ${strategy}, group.instance.id: pod-0 }, b: { group.protocol: CONSUMER, enable.auto.commit: true } }`,
  )
  expect(config).toMatchObject({
    consumers: {
      a: { assignors, instanceId: "pod-0", autoCommit: false },
      b: { protocol: "consumer", autoCommit: true },
    },
  })
})

test.each([
  ["consumers: { a: { client: kafkajs, group.instance.id: x } }", "kafkajs has no static members"],
  [
    "consumers: { a: { client: librdkafka, assignors: [range, cooperative-sticky] } }",
    "cannot mix eager and cooperative",
  ],
  ["consumers: { a: { client: librdkafka, assignors: [sticky] } }", "no eager sticky assignor"],
  ["group: { max.poll.interval.ms: 300000 }", "handler: slow"],
  ["kafka: { profile: kafka-3.9 }, group: { group.protocol: consumer }", "from 4.0.0 on"],
  ["consumers: { a: { topics: [order] } }", "expected topics of kafka.topics"],
])("%s is refused", (config, says) => {
  expect(() => scenario(config)).toThrow(says)
})

test("a check watches each allowed outcome once", () => {
  const names = selectProperties(scenario("group: { group.max.size: 1 }"), undefined).map(({ name }) => name)
  expect(names.filter((name) => name === "a-consumer-fails-on-group-size")).toHaveLength(1)
})

test.each(["classic", "consumer"])("with the %s protocol, only the offset of an empty group expires", (protocol) => {
  const withRule = (rule: string) =>
    scenario(
      `kafka: { topics: { orders: { partitions: 1 } } }, group: { offsetExpiry: ${rule} }, consumers: { a: { protocol: ${protocol}, offsetReset: earliest } }, prompt: [log, requests, answers, callbacks, polls, heartbeats], budgets: { records: 1, consumerCloses: 1, consumerStarts: 1, offsetExpiries: 1 }`,
    )
  const current = withRule("unsubscribed")
  const older = withRule("sinceCommit")
  expect(exhaustive(current.model, current.properties).verdict).toBe("holds")
  expect(exhaustive(older.model, older.properties).violation?.property).toBe("acknowledged-offsets-survive")
  const once = forbid("repeat", { name: "once", says: "No record is processed again", cites: [] })
  const { violation } = exhaustive(current.model, [once as Property<object>])
  expect(violation && storyText(current.model, violation)).toMatch(/closes.*deletes the expired offset.*starts/s)
})
