import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { z } from "zod"
import { systems } from "../../../properties/systems.ts"
import { toyRoot } from "../../../test/helpers/toy-io.ts"
import { toySystems } from "../../../test/helpers/toys/toy-systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { partAt } from "../../support/validate.ts"
import { parseText, readDocument } from "../../support/yaml/document.ts"
import { profilePath } from "../spec/configuration.ts"
import { parseOverride, removeAt } from "../spec/overrides.ts"
import { withValue } from "../spec/profiled-config.ts"
import { readProfilesOf } from "../spec/profiles.ts"
import { buildScenario } from "../spec/scenario.ts"
import type { System } from "../spec/system.ts"
import { buildTrace } from "./read.ts"
import type { TraceData } from "./trace.ts"
import { traceText } from "./write.ts"

const named = (name: string, among = systems) => among.find((one) => one.name === name) as System
const document = (data: object) => parseText(JSON.stringify(data), "t.yaml")

/** A trace without steps. */
function read(system: System, more: object, sets: readonly string[] = []) {
  const [{ name: property } = { name: "" }] = system.properties(system.config.parse({}))
  const all = systems.includes(system) ? systems : [system]
  return buildTrace(document({ property, model: system.name, steps: [], ...more }), all, sets.map(parseOverride))
}

const scenario = ({ name }: System, config: unknown, sets: readonly string[] = []) =>
  buildScenario(document({ model: name, about: "x", config }), systems, sets.map(parseOverride))

const cluster = named("cluster")

/** Each model on its own, and with its oldest, its middle and its newest profile. */
const configs = systems.flatMap((system) => {
  const names = system.profileAt === undefined ? [] : readProfilesOf(packageRoot, system).map(({ name }) => name)
  const some = [names[0], names[names.length >> 1], names.at(-1)].filter((name) => name !== undefined)
  return [
    [system.name, "no profile", {}] as const,
    ...some.map((name) => [system.name, name, withValue({}, profilePath(system) ?? [], name)] as const),
  ]
})

describe("a trace written by hand means the same as a scenario", () => {
  test.each(configs)("%s, %s", (name, _, config) => {
    const trace = read(named(name), { config })
    const { config: expected, assumed } = scenario(named(name), config)
    expect(trace.config).toEqual(expected)
    expect(trace.notes).toEqual(assumed)
  })

  test.each([
    [{ kafka: { profile: "2.8", "min.insync.replicas": 1, topics: ["a"], brokers: "4" } }, []],
    [{ kafka: { truncation: "none" } }, ["kafka.profile=2.0"]],
    [{ kafka: { profile: "kafka-0.10" } }, ["kafka.profile=3.9", "budgets.cuts=0"]],
  ])("%j with %j", (config, sets) => {
    expect(read(cluster, { config }, sets).config).toEqual(scenario(cluster, config, sets).config)
  })

  test("it cannot have what its release lacks", () => {
    const config = { kafka: { profile: "kafka-0.10", producer: "idempotent" } }
    expect(() => read(cluster, { config })).toThrow(/^t\.yaml:1:\d+: config.kafka.producer: expected a profile from/)
  })
})

describe("a trace that we write", () => {
  test.each(configs)("is short, and needs no profile to be read: %s, %s", (name, _, config) => {
    const trace = read(named(name), { config })
    const text = traceText(trace.data)
    expect(text.split("\n").length).toBeLessThan(35)
    expect(buildTrace(parseText(text, "t.yaml"), systems, [], toyRoot()).config).toEqual(trace.config)
  })

  test("keeps its meaning when a default changes", () => {
    const system = named("kafka/published/kip-101")
    const text = traceText(read(system, {}).data)
    expect(text).toContain("baseline: defaults-2026\nconfig: {}\n")
    const changed = { ...system, config: (system.config as z.ZodObject).safeExtend({ replicas: z.int().default(2) }) }
    expect(buildTrace(parseText(text, "t.yaml"), [changed]).config).toMatchObject({ replicas: 3 })
    expect(read(changed, {}).config).toMatchObject({ replicas: 2 })
  })

  test.each(["jugs", "cluster"])("has the whole configuration of a user's model that is called %s", (name) => {
    const system = { ...named("jugs", toySystems), name }
    const text = traceText(read(system, { config: { target: 2 } }).data)
    expect(text).toContain("baseline: none\nconfig:\n  sizes: { small: 3, big: 5 }\n  target: 2\n  pouring: allowed\n")
    expect(buildTrace(parseText(text, "t.yaml"), [system]).config).toMatchObject({ target: 2 })
    expect(() => read(system, { baseline: "defaults-2026" })).toThrow("baseline: expected none, found defaults-2026")
  })

  test("takes the rules of another profile if that is set", () => {
    // A trace keeps its clients, whatever the defaults of the other release are.
    const clients = { producer: "givesUp", acks: "all" }
    const { data } = read(cluster, { config: { kafka: { ...clients, profile: "kafka-0.11" } } })
    const { config } = buildTrace(parseText(traceText(data), "t.yaml"), systems, [parseOverride("kafka.profile=3.9")])
    expect(config).toEqual(scenario(cluster, { kafka: { ...clients, profile: "3.9" } }).config)
  })
})

test("a note says that a baseline outranks a profile, where the file does not show that", () => {
  const config = { kafka: { profile: "kafka-2.0" } }
  const byHand = { baseline: "defaults-2026", config }
  const note = expect.stringMatching(/ and \d+ more from its baseline, .* use --set kafka.profile=kafka-2.0.$/)
  expect(read(cluster, byHand)).toMatchObject({ config: { kafka: { truncation: "fetch" } }, notes: [note] })
  expect(read(cluster, byHand, ["kafka.profile=kafka-2.0"]).notes).toEqual([])
  expect(buildTrace(parseText(traceText(read(cluster, { config }).data), "t.yaml"), systems).notes).toEqual([])
})

test("an unknown baseline is refused with its place", () => {
  expect(() => read(cluster, { baseline: "defaults-2031" })).toThrow(
    /^t\.yaml:1:\d+: baseline: expected one of defaults-2026, format-1, none, found defaults-2031; if a newer version/,
  )
})

describe("a trace of format 1", () => {
  const old = () => readDocument(join(packageRoot, "test/released/kip-101.yaml")).data as TraceData
  const former = { kafka: { offsetReset: "earliest" }, zookeeper: { bootEpoch: "fromLog" } }

  test("has the former values of the choices that it lacks", () => {
    expect(partAt(old(), ["config", "kafka", "offsetReset"])).toBeUndefined()
    expect(read(cluster, old())).toMatchObject({ config: former, notes: [] })
  })

  test("that has lost a few keys is read in the same way, with a note", () => {
    const data = old()
    removeAt(data, ["config", "zookeeper", "flush"])
    const note = expect.stringContaining(
      "Read as a trace of an earlier version, although its config lacks zookeeper.flush.",
    )
    expect(read(cluster, data)).toMatchObject({ config: read(cluster, old()).config, notes: [note] })
    expect(read(cluster, { ...data, baseline: "format-1" })).toMatchObject({ config: former, notes: [] })
  })

  test("that has lost most keys is read as a scenario, with a note", () => {
    const data = { ...old(), config: { kafka: { truncation: "highWatermark" } } }
    const { config, assumed = [] } = scenario(cluster, data.config)
    const notes = [expect.stringContaining("So its config is read as in a scenario"), ...assumed]
    expect(read(cluster, data)).toMatchObject({ config, notes })
    expect(read(cluster, { ...data, found: { by: "hand" } }).notes).toEqual(assumed)
  })

  test("is the only one whose baseline is inferred", () => {
    expect(read(cluster, { ...old(), format: "quorate-trace/2", steps: [] }).config).not.toMatchObject(former)
  })
})
