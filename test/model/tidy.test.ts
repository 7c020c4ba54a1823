import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { propertyMutants } from "../../properties/mutants/index.ts"
import { transactionsSystem } from "../../properties/systems/transactions.ts"
import { systems } from "../../properties/systems.ts"
import { configsByGrain } from "../../src/formats/spec/grains.ts"
import { readRules } from "../../src/formats/spec/rules.ts"
import { propertiesByName } from "../../src/formats/spec/system.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { isTest, projectFiles } from "../helpers/project-files.ts"

const files = projectFiles()
const sources = files.filter((file) => /^(src|tools|properties)\/.*\.ts$/.test(file.path) && !isTest(file))
const pure = sources.filter(({ path }) => /^(src\/(engine|model)|tools\/serve\/model|properties)\//.test(path))
const rules = readRules(join(packageRoot, "spec/rules"))
const modelled = rules.filter(({ status }) => status === "modelled").map(({ id }) => id)

/** Levels of detail change which actions and properties a model has. */
const variants = systems.flatMap((system) =>
  configsByGrain(system).map((chosen, level) => ({ ...system, chosen, level })),
)

/** Some rules apply only to a cluster with transactions and a group. */
const withApplication = systems
  .filter(({ optionalPart }) => optionalPart !== undefined)
  .map((system) => ({
    ...system,
    chosen: system.config.parse({ start: "cold", transactions: { application: "exactly-once" } }),
  }))

/** Only a budget adds the actions that change `transaction.version`. */
const withVersionChanges = {
  ...transactionsSystem,
  chosen: transactionsSystem.config.parse({ budgets: { transactionVersionChanges: 1 } }),
}

/** Only settings add KRaft's leader rebalance and its combined nodes. */
const withRebalance = systems
  .filter(({ name }) => name === "kraft")
  .map((system) => ({
    ...system,
    chosen: system.config.parse({
      start: "cold",
      kafka: { autoLeaderRebalance: true },
      kraft: { grain: "voters", combined: true },
    }),
  }))

const cited = new Set(
  [...variants, ...withApplication, withVersionChanges, ...withRebalance].flatMap(({ chosen, ...system }) =>
    [...system.model(chosen).actions, ...propertiesByName(system, chosen)].flatMap(({ cites = [] }) => cites),
  ),
)

/** The places where a pattern is found, as `file: what`. */
const places = (among: typeof files, pattern: RegExp): readonly string[] =>
  among.flatMap(({ path, text }) => [...text.matchAll(pattern)].map(([found]) => `${path}: ${found.trim()}`))

test("the files of the project are found", () => {
  expect(sources.length).toBeGreaterThan(120)
  expect(pure.length).toBeGreaterThan(80)
  expect(modelled.length).toBeGreaterThan(80)
  expect(files.map(({ path }) => path)).toEqual(expect.arrayContaining(["package-lock.json", ".ci/run", "LICENSE"]))
})

describe("rules", () => {
  test("actions and properties cite modelled rules only", () => {
    const written = pure.flatMap(({ path, text }) =>
      [...text.matchAll(/\bcites: \[([^\]]*)\]/g)]
        .flatMap(([, list = ""]) => [...list.matchAll(/"([^"]+)"/g)].map(([, id = ""]) => id))
        .filter((id) => !modelled.includes(id))
        .map((id) => `${path}: ${id}`),
    )
    expect(written).toEqual([])
    expect([...cited].filter((id) => !modelled.includes(id))).toEqual([])
  })

  test("every modelled rule is cited by an action or a property", () => {
    expect(modelled.filter((id) => !cited.has(id))).toEqual([])
  })
})

describe("actions", () => {
  test.each(variants)("of one model have different names: $name, level $level", ({ chosen, model }) => {
    const names = model(chosen).actions.map(({ name }) => name)
    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([])
  })

  test.each(variants.filter(({ name }) => !name.includes("published")))(
    "declare a budget if they are faults or workload, and only then: $name, level $level",
    ({ chosen, model }) => {
      const isLimited = (kind: string) => kind === "fault" || kind === "workload"
      const odd = model(chosen).actions.filter(({ kind, spends }) => isLimited(kind) !== (spends !== undefined))
      // This one happens at most once for each broker that `brokersRemoved` has allowed to go.
      expect(odd.map(({ name }) => name).filter((name) => name !== "UnregisterBroker")).toEqual([])
    },
  )
})

describe("properties", () => {
  const properties = variants.flatMap(({ chosen, ...system }) => propertiesByName(system, chosen))
  const names = [...new Set(properties.map(({ name }) => name))]

  test("every wrong model is about an existing property", () => {
    expect(propertyMutants.map(({ property }) => property).filter((property) => !names.includes(property))).toEqual([])
  })
})

describe("files", () => {
  test("engine, models and properties use no chance, clock or console", () => {
    expect(places(pure, /\bMath\.random\b|\bnew Date\b|\bDate\.\w+|\bconsole\.\w+|\bperformance\.\w+/g)).toEqual([])
  })

  test("nothing is left for later, and no test is skipped", () => {
    expect(places(files, /\b(?:TO[D]O|FIX[M]E|X{3})\b/g)).toEqual([])
    expect(places(files, /\b(?:test|it|describe)\.(?:only|skip|todo)\b/g)).toEqual([])
  })

  test("no file names a registry or a path of one machine", () => {
    expect(
      places(files, /\bregistry\.[\w-]+\.\w+|\bnpmjs\.\w+|\byarnp[k]g\b|\bnpmm[i]rror\b|\bartifa[c]tory\b/g),
    ).toEqual([])
    // The readers of containers and Kafka's default `log.dir` name these folders of public images, and no others.
    const inImage =
      /^(src\/(deployment\/files\/\S+|formats\/spec\/images\.ts)|tools\/(serve\/cli\/files|survive\/undecided\.slow)\.test\.ts|spec\/settings\/broker\.tsv): \/(mnt\/shared|opt\/(bitnami|kafka)|tmp\/(kafka|kraft|zookeeper))$/
    const paths = places(files, /(?<![\w.*)}\]-])\/(?:home|root|Users|work|mnt|opt|tmp)\/\w+/g)
    expect(paths.filter((place) => !inImage.test(place))).toEqual([])
  })
})
