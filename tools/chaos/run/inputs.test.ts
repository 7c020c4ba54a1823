import { expect, test } from "vitest"
import { groupBy } from "../../../src/support/collections.ts"
import { partitionOfKey } from "../../wire/kafka/partitioner.ts"
import type { ChaosOptions } from "../options/types.ts"
import { createSetup } from "../setup/setup.ts"
import { fixedInputs, type GivenRecord, generateInput } from "./inputs.ts"

const three = () => 3
const twoTopics = { input: ["orders", "payments"] }
const setupWith = (options: ChaosOptions) => createSetup(["app"], { input: "orders", output: "out", ...options })
const fixed = (options: ChaosOptions, given?: GivenRecord[], interleaving = 0) =>
  fixedInputs({ ...setupWith(options), interleaving }, three, given) ?? []
const keyed = (...keys: GivenRecord["key"][]) => keys.map((key) => ({ key, value: "" }))

test.each<[ChaosOptions, number, object]>([
  [{}, 2, { id: "order-3", key: "order-3", partition: 1, value: '{"id":"order-3","number":3}' }],
  [twoTopics, 8, { id: "payment-3", key: "order-3", partition: 1, topic: "payments" }],
  [{ properties: ["order"] }, 8, { id: "order-9", key: "key-1", partition: 1 }],
])("with %j, generated input %i is %j", (options, position, expected) => {
  expect(generateInput(setupWith(options), three, position)).toMatchObject(expected)
})

test("only a unique text key is an id, and a key stays in its partition", () => {
  const records = fixed({}, keyed("k", "a", null, Uint8Array.of(0, 200), "k"))
  expect(records.map(({ id }) => id)).toEqual(["record 1", "a", "record 3", "record 4", "record 5"])
  expect(records.map(({ partition }) => partition)).toEqual([0, 0, 1, 1, 0])
})

test("the records of a join are where Kafka's producer would put them", () => {
  const keys = [..."abcdef"]
  expect(fixed(twoTopics, keyed(...keys)).map(({ partition }) => partition)).toEqual(
    keys.map((key) => partitionOfKey(Buffer.from(key), 3)),
  )
})

test("the runs of a baseline differ in their order, but not within a partition", () => {
  const runs = [0, 1, 2].map((interleaving) => fixed({ ...twoTopics, expect: "baseline" }, undefined, interleaving))
  const [first, ...others] = runs.map((records) => groupBy(records, ({ topic, partition }) => `${topic}-${partition}`))
  expect(new Set(runs.map((records) => JSON.stringify(records))).size).toBe(3)
  expect(others).toEqual([first, first])
})

test("given records keep the order of their topics", () => {
  const given = twoTopics.input.flatMap((topic) => keyed(..."abcdef").map((record) => ({ ...record, topic })))
  expect(fixed(twoTopics, given, 1).map(({ topic }) => topic)).toEqual(given.map(({ topic }) => topic))
})

test("timestamps do not depend on the order in which inputs are fed", () => {
  const timesOf = (interleaving: number) =>
    new Map(fixed({}, keyed(..."abcdefgh"), interleaving).map(({ id, relativeMs }) => [id, relativeMs]))
  expect([...timesOf(0).values()]).toEqual([0, 1, 2, 3, 4, 5, 200, 201])
  expect(timesOf(1)).toEqual(timesOf(0))
})

test("given timestamps keep their distances, and none is in the future", () => {
  const given = [5000, undefined, 65_000, 2000].map((timestamp) => ({ key: null, value: "", timestamp }))
  expect(fixed({}, given).map(({ relativeMs }) => relativeMs)).toEqual([-60_000, -60_000, 0, -63_000])
})
