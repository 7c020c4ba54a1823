import { createHash } from "node:crypto"
import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { sameData, toCanonicalJson } from "../../engine/data.ts"
import { collectDefaults, shapeOf } from "../../support/shape.ts"
import { isOptional } from "../spec/optional-part.ts"
import { addedInFormat1 } from "./added-keys.ts"
import {
  addedKeys,
  baselineFile,
  diffConfig,
  fillDefaults,
  readBaseline,
  readBaselineValues,
  toStoredForm,
} from "./baseline.ts"
import { newestBaseline } from "./names.ts"

describe.each(systems)("the baseline of $name", (system) => {
  const { name, config } = system
  const { frozen, later } = readBaseline(name)
  // The model `transactions` has the baseline of the optional part. A trace has the rest of that part in full.
  const always = Object.entries(collectDefaults(shapeOf(config))).filter(([id]) => !isOptional(system, id.split(".")))
  const defaults = Object.fromEntries(always)

  test("knows every default", () => {
    const known = (id: string): unknown => (id in later ? later[id]?.now : frozen[id])
    const lines = Object.keys({ ...frozen, ...later, ...defaults })
      .filter((id) => !sameData(known(id), defaults[id]))
      .map((id) => {
        const was = JSON.stringify(later[id]?.was ?? frozen[id]) ?? "WHAT THE MODEL DID UNTIL NOW"
        return `${id}: { was: ${was}${id in defaults ? `, now: ${JSON.stringify(defaults[id])}` : ""} }`
      })
    const advice = `Stored traces must keep their meaning. In ${baselineFile}, put these lines under "later" of a section for ${name}`
    expect(lines, advice).toEqual([])
  })

  test("has one former value for each key", () => {
    const twice = Object.keys(later).filter((id) => id in frozen && !sameData(frozen[id], later[id]?.was))
    expect(twice, `In ${baselineFile}, "was" must repeat the frozen value`).toEqual([])
  })

  test.each([newestBaseline, "format-1"] as const)("as %s is a complete and valid configuration", (baseline) => {
    const all = fillDefaults({}, readBaselineValues(baseline, name))
    expect(config.parse(all)).toEqual(all)
  })

  test("is what new traces build on", () => {
    expect(toStoredForm(name, config.parse({})).baseline).toBe(newestBaseline)
  })
})

test("frozen values never change", () => {
  const digest = (data: unknown): string => createHash("sha256").update(toCanonicalJson(data)).digest("hex").slice(0, 8)
  const frozen = Object.fromEntries(systems.map(({ name }) => [name, digest(readBaseline(name).frozen)]))
  const advice = `Stored traces rest on "frozen" in ${baselineFile}, and on added-keys.ts. Undo your change, and add a line under "later". Only a new model adds a digest here`
  expect({ ...frozen, "format-1": digest(addedInFormat1) }, advice).toEqual({
    cluster: "107b4531",
    compaction: "fdba5578",
    "consumer-groups": "1e325c24",
    "exactly-once": "2a3edc35",
    kraft: "a32fdd12",
    zookeeper: "ca2614bf",
    "kafka/published/kafka-truncate-to-high-watermark": "6c05f80f",
    "kafka/published/kip-101": "6c05f80f",
    "kafka/published/kip-279": "6c05f80f",
    "kafka/published/kip-320-first-try": "6c05f80f",
    "kafka/published/kip-320": "6c05f80f",
    "kafka/published/async-isr": "62ad3d6c",
    "zookeeper/published": "c6878ee8",
    "kraft/published/quorum": "e40602e3",
    "kraft/published/kip-966": "54ef587e",
    "kafka/published/transactions": "d5d8df54",
    transactions: "f776bbe5",
    "format-1": "4e40f3b3",
  })
})

test("files of earlier versions may lack a new key, but not a key with a new default", () => {
  const later = { old: { was: 1, now: 2 }, added: { was: "off", now: "on" } }
  expect(addedKeys({ frozen: { old: 1, newServers: 0 }, later })).toEqual({ newServers: 0, added: "off" })
})

test("the differences and the baseline give the configuration again", () => {
  const values = { "a.size": 1, "a.list": [1, 2], "a.topics": { x: { n: 1 }, y: { n: 1 } }, "b.rule": "on" }
  const config = { a: { size: 1, list: [1], topics: { x: { n: 1 } }, extra: 0 }, b: { rule: "on" }, sites: {} }
  const stored = diffConfig(config, values)
  expect(stored).toEqual({ a: { list: [1], topics: { x: { n: 1 } }, extra: 0 }, sites: {} })
  expect(fillDefaults(stored, values)).toEqual(config)
})

test("a value for any name goes to each entry that lacks it", () => {
  const values = { "topics.*.n": 1, "sites.*.cuts": 1 }
  expect(fillDefaults({ topics: { "a.b": {}, c: { n: 2 } } }, values)).toEqual({
    topics: { "a.b": { n: 1 }, c: { n: 2 } },
  })
})
