import { readFileSync } from "node:fs"
import { join } from "node:path"
import { format } from "node:util"
import { transformSync } from "esbuild"
import { expect, test } from "vitest"
import { propertiesByName, type System } from "../../src/formats/spec/system.ts"
import * as library from "../../src/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { examplesOf } from "../helpers/markdown.ts"

const { always, committedMetadata, explore, kraftCluster, kraftClusterConfig, replicaOf } = library
const examples = examplesOf(readFileSync(join(packageRoot, "docs/reference/library.md"), "utf8"))

/** `package.slow.test.ts` also checks their types, in a project that has only the installed package. */
test.each(examples)("example %$ of the docs prints what the page shows", ({ code, prints }) => {
  let printed = ""
  const log = (...values: readonly unknown[]): void => {
    printed += `${format(...values)}\n`
  }
  new Function("require", "console", transformSync(code, { loader: "ts", format: "cjs" }).code)(() => library, { log })
  expect(printed).toBe(prints)
})

test("the reference names every exported value", () => {
  const page = readFileSync(join(packageRoot, "docs/reference/library.md"), "utf8")
  expect(Object.keys(library).filter((name) => !new RegExp(`\`(await )?${name}[\`(]`).test(page))).toEqual([])
})

test("the page's property about KRaft has at most 20 lines", () => {
  const example = examples.find(({ code }) => code.includes("always<KraftCluster>"))
  expect(example?.code.trimEnd().split("\n").length).toBeLessThanOrEqual(20)
})

test.each([...["log", "raft", "voters"].map((grain) => ({ kraft: { grain } })), { transactions: {} }])(
  "the library has all properties of kraft with %j",
  (given) => {
    const config = kraftClusterConfig.parse(given)
    const exported = [...library.kraftClusterProperties(config), ...library.kraftClusterPropertiesOnRequest(config)]
    const system = library.systems.find(({ name }) => name === "kraft") as System
    expect(new Set(exported.map(({ name }) => name))).toEqual(
      new Set(propertiesByName(system, config).map(({ name }) => name)),
    )
  },
)

test("kraftClusterConfig applies a profile, and refuses a release without KRaft", () => {
  const given = { kafka: { profile: "3.3" } }
  expect(kraftClusterConfig.parse(given)).toEqual(
    library.systems.find(({ name }) => name === "kraft")?.config.parse(given),
  )
  expect(kraftClusterConfig.parse(given).kraft).not.toEqual(kraftClusterConfig.parse({}).kraft)
  expect(kraftClusterConfig.safeParse({ kafka: { profile: "kafka-2.4" } }).error?.message).toContain(
    "KRaft was not for production",
  )
})

test("a wrong property about the committed metadata and its replicas is broken", () => {
  const neverBehind = always<library.KraftCluster>({
    name: "never-behind",
    says: "All members of an ISR have logs of the same length",
    broken(state) {
      const found = committedMetadata(state).partitions.find(
        (stored) => new Set(stored.isr.map((broker) => replicaOf(state, stored, broker)?.log.length ?? 0)).size > 1,
      )
      return found === undefined ? null : { partition: found.partition }
    },
  })
  const config = kraftClusterConfig.parse({ kafka: { brokers: 2, topics: { orders: { replicationFactor: 2 } } } })
  const { violation } = explore(kraftCluster(config), [neverBehind], { seed: 1 })
  expect(violation?.where).toEqual({ partition: "orders-0" })
  expect(violation?.steps.map(({ action }) => action)).toContain("Produce")
})
