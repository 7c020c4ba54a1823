import { expect, test } from "vitest"
import { z } from "zod"
import { system } from "../../formats/spec/system.ts"
import { agreeOn, recordRuleReads } from "./rule-reads.ts"

const config = z.strictObject({
  size: z.int().default(3),
  brokers: z.strictObject({ count: z.int().default(1), fencing: z.enum(["on", "off"]).default("on") }).prefault({}),
  election: z.enum(["clean", "unclean"]).default("clean"),
})

type Config = z.output<typeof config>

const toy = system({
  name: "toy",
  about: "Something with rules.",
  config,
  rulesAt: [["brokers"], []],
  model: () => {
    throw new Error("nobody builds it")
  },
  properties: () => [],
})

const standard = config.parse({})

test("a configuration records which of its rules are read, and nothing else", () => {
  const { config: copy, read } = recordRuleReads(toy, standard)
  const { size, brokers } = copy as Config
  expect([size, brokers.count, [...read]]).toEqual([3, 1, []])
  expect([brokers.fencing, [...read]]).toEqual(["on", ["brokers.fencing"]])
  expect([(copy as Config).election, [...read]]).toEqual(["clean", ["brokers.fencing", "election"]])
})

test.each<[string, (config: Config) => unknown]>([
  ["taken apart", ({ brokers: { fencing } }) => fencing],
  ["copied", ({ brokers }) => ({ ...brokers })],
  ["written out", (all) => JSON.stringify(all)],
  ["gone through", ({ brokers }) => Object.entries(brokers)],
])("a rule in a part that is %s counts as read", (_how, use) => {
  const { config: copy, read } = recordRuleReads(toy, standard)
  use(copy as Config)
  expect(read.has("brokers.fencing")).toBe(true)
})

test("configurations agree if they differ only in rules that were not read", () => {
  const other = config.parse({ brokers: { fencing: "off" } })
  expect(agreeOn(new Set(["election"]), toy, standard, other)).toBe(true)
  expect(agreeOn(new Set(["election", "brokers.fencing"]), toy, standard, other)).toBe(false)
})
