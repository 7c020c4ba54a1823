// A scenario whose alternatives replace what its author has written.

import { assertScenario, defineScenario, search } from "quorate"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { fileIn, quorate, toyRoot } from "../../test/helpers/toy-io.ts"
import { findScenario } from "../formats/spec/find-scenario.ts"
import { parseOverride } from "../formats/spec/overrides.ts"
import { readScenario } from "../formats/spec/scenario.ts"
import { readText } from "../support/file.ts"
import { packageRoot } from "../support/package-root.ts"

const root = toyRoot()
const durability = "acknowledged-records-survive"
const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1 } }

const definitionOf = (kafka: object, alternative: object, more: object = {}) => ({
  model: "kraft" as const,
  otherBudgets: 0,
  config: {
    start: "settled" as const,
    kafka: { brokers: 2, topics, ...kafka },
    budgets: { records: 3, brokerCrashes: 3 },
  },
  vary: { size: [{ ...alternative }] },
  knownBugs: "all" as const,
  ...more,
})

function run(...words: readonly string[]) {
  const { code, out } = quorate(packageRoot, words, { width: 1_000 }, undefined, systems)
  return { code, out }
}

const check = (definition: object, ...words: readonly string[]) =>
  run("check", fileIn(root, "mine.yaml", JSON.stringify({ ...definition, about: "Mine" })), "--workers", "1", ...words)

const larger = definitionOf({ brokers: 4 }, { "kafka.brokers": 2 }, { properties: ["one-leader-per-epoch"] })

test("a value that the alternatives have replaced in every run is a doubt", () => {
  expect(check(larger, "--runs", "24")).toEqual({ code: 2, out: expect.stringContaining("no run had kafka.brokers=4") })
  expect(() => assertScenario(defineScenario(larger), { runs: 24 })).toThrow("no run had kafka.brokers=4")
})

test("a pass names its sizes, and the share of the runs with each written value", () => {
  const { code, out } = check(larger, "--runs", "48")
  expect([code, out]).toEqual([0, expect.stringContaining("Searched 2 clusters: 2 or 4 brokers\n")])
  expect(out).toContain("! Your settings that only some runs had: kafka.brokers=4 (25 %)\n")
})

test("merge decides for the shards, of which only one had the value", () => {
  const shards = [1, 2].map((index) => check(larger, "--runs", "48", "--json", "--shard", `${index}/2`).out)
  expect(shards.map((text) => JSON.parse(text).doubts)).toEqual([[], []])
  const files = shards.map((text, index) => fileIn(root, `${index}.json`, text))
  const { verdict, varied } = JSON.parse(run("merge", ...files, "--json").out)
  expect([verdict, varied.sizes]).toEqual(["passed", { "kafka.brokers": { 2: 36, 4: 12 } }])
  expect(varied.written).toContainEqual({ setting: "kafka.brokers=4", runs: 12, unexercised: [] })
})

const withAcks1 = { allowedLosses: { weakAcks: ["affected"], retriesWithoutIdempotence: ["affected"] } }

test.each([{ "kafka.acks": ["all"] }, { "kafka.producer": "idempotent" }])(
  "a named property does not pass for acks=1 on the runs with %j",
  (alternative) => {
    const weak = definitionOf({ acks: 1 }, alternative, { ...withAcks1, properties: [durability] })
    expect(search(defineScenario(weak), { runs: 48 })).toMatchObject({
      verdict: "undecided",
      doubts: [{ kind: "variedProperty", name: durability, why: expect.stringContaining('kafka.acks=["1"]') }],
    })
  },
)

test("a guarantee that was not named says that it held only in other clusters", () => {
  const { out } = check(definitionOf({ acks: 1 }, { "kafka.acks": ["all"] }, withAcks1), "--runs", "120")
  expect(out).toMatch(/Held: acknowledged records survive, but only in other clusters than yours: not with kafka.acks/)
})

test("the values of a bundled scenario are the user's only in a copy", () => {
  const { path, shownAs } = findScenario("kraft")
  const overrides = [parseOverride("kafka.clients=2")]
  const textsOf = ({ chosen }: { readonly chosen?: { readonly values?: readonly { text: string }[] } }) =>
    chosen?.values?.map(({ text }) => text)
  expect(textsOf(readScenario(path, systems, { overrides, shownAs }))).toEqual(["kafka.clients=2"])
  expect(textsOf(defineScenario({ extends: "kraft", config: { kafka: { clients: 2 } } }))).toEqual(["kafka.clients=2"])
  const copy = fileIn(root, "copy.yaml", readText(path))
  expect(textsOf(readScenario(copy, systems))).toContain("kafka.brokers=3")
  expect(textsOf(defineScenario({ model: "kraft", extends: copy }))).toContain("kafka.brokers=3")
})

test("a program that replaces the configuration has not written the earlier values", () => {
  const scenario = defineScenario(larger)
  const { config } = defineScenario(definitionOf({}, {}))
  expect(search({ ...scenario, config }, { runs: 24 }).verdict).toBe("passed")
})

test("a pass without vary names its one cluster", () => {
  const { vary: _, ...plain } = larger
  const { code, out } = check(plain, "--runs", "24")
  expect([code, out]).toEqual([
    0,
    expect.stringContaining("Searched 1 cluster: 4 brokers, all controllers as one process"),
  ])
  expect(out).not.toContain("Assumed")
})
