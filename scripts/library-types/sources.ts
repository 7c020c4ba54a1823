import { systems } from "../../properties/systems.ts"
import { buildVariants } from "../../src/cli/list/variants.ts"
import { loadTable, type SettingScope } from "../../src/deployment/kafka-settings/catalogue.ts"
import { listScenarioNames, scenarioFile } from "../../src/formats/spec/find-scenario.ts"
import type { KnownSetting, System } from "../../src/formats/spec/system.ts"
import { kafkaSettings, type SettingRow, topicSettings } from "../../src/model/broker/known-settings/table.ts"
import { groupBy } from "../../src/support/collections.ts"
import { normaliseName } from "../../src/support/nearest.ts"
import { type SchemaShape, shapeOf, shapesAt } from "../../src/support/shape.ts"
import { partAt } from "../../src/support/validate.ts"
import { readDocument } from "../../src/support/yaml/document.ts"

const topicSection = "kafka.topics.*"

const choiceTypeNames: Readonly<Record<string, string>> = {
  kraft: "KraftChoices",
  cluster: "ClusterChoices",
  zookeeper: "ZooKeeperChoices",
}

/** The library's types that the compiler cannot infer, as source text by path. */
export function generateLibraryTypes(): ReadonlyMap<string, string> {
  const sources = new Map<string, string>()
  function add(file: string, name: string, about: string, members: readonly string[]): void {
    const lines = [
      `/** ${about} Written by \`npm run generate -- schema\`. */`,
      ...block(`export interface ${name}`, members),
      "",
    ]
    sources.set(`src/library/generated/${file}.ts`, lines.join("\n"))
  }
  add("scenarios", "BundledScenarios", "The model of each bundled scenario.", listScenarioNames().map(scenarioMember))
  add(
    "settings",
    "RealSettings",
    "Kafka's and ZooKeeper's keys, by model and section.",
    systems.flatMap(settingMembers),
  )
  add("unused-settings", "UnusedSettings", "Kafka's keys that are accepted, and only named in the result.", [
    ...block("kafka:", unusedMembers(kafkaSettings, "broker")),
    ...block("topic:", unusedMembers(topicSettings, "topic")),
  ])
  for (const system of systems) {
    const name = choiceTypeNames[system.name]
    if (name !== undefined) add(`${system.name}-choices`, name, "The choice of each action.", choiceMembers(system))
  }
  return sources
}

const block = (head: string, members: readonly string[]): string[] => [
  `${head} {`,
  ...members.map((line) => `  ${line}`),
  "}",
]

function union(types: readonly string[]): string {
  const needed = types.includes("string") ? types.filter((type) => !type.startsWith('"')) : types
  return [...new Set(needed)].sort().join(" | ") || "unknown"
}

const scenarioMember = (name: string): string =>
  `"${name}": "${partAt(readDocument(scenarioFile(name).path).data, ["model"])}"`

function settingMembers({ name, config, knownSettings = [] }: System): readonly string[] {
  const shape = shapeOf(config)
  const modelled = knownSettings.filter(({ is }) => is !== undefined)
  // A topic takes `min.insync.replicas` too, as another spelling of its own key.
  const perTopic = modelled
    .filter((setting) => normaliseName(setting.is ?? "") === normaliseName(`${topicSection}.${setting.name}`))
    .map((setting) => ({ ...setting, in: topicSection }))
  return [...groupBy([...modelled, ...perTopic], (setting) => setting.in)].flatMap(([section, settings]) =>
    block(`"${name}.${section}":`, [...new Set(settings.map((setting) => settingMember(setting, shape)))]),
  )
}

/** A prefix becomes the names in spec/settings that have it, because no interface would fit an index signature. */
function unusedMembers(rows: readonly SettingRow[], scope: SettingScope): readonly string[] {
  const defined = loadTable(scope).map(({ name }) => name)
  const names = rows
    .filter(({ unused }) => unused !== undefined)
    .flatMap(({ name }) => (name.endsWith("*") ? defined.filter((one) => one.startsWith(name.slice(0, -1))) : name))
  return [...new Set(names)].map((name) => `"${name}"?: string | number | boolean`)
}

function settingMember({ name, is = "", values, gather, unused }: KnownSetting, shape: SchemaShape): string {
  if (gather !== undefined) return `[key: \`${name.replace("#", `\${number}`)}\`]: string | number`
  const types =
    values === undefined ? shapesAt(shape, is.split(".")).flatMap(typesOfShape) : Object.keys(values).map(typeOfWord)
  return `"${name}"?: ${union([...types, ...(unused?.values ?? []).map(typeOfWord)])}`
}

function typesOfShape({ type = "unknown", enum: words, items = {} }: SchemaShape): readonly string[] {
  if (words !== undefined) return words.map((word) => JSON.stringify(word))
  if (type === "array") return [...typesOfShape(items), `readonly (${union(typesOfShape(items))})[]`]
  return [type === "integer" ? "number" : type]
}

function typeOfWord(word: string): string {
  if (word === "*" || word === "#") return "number | string"
  if (/^(true|false|-?\d+)$/.test(word)) return `${word} | "${word}"`
  // Class names are listed in lower case, and written in any.
  return /\.|assignor/.test(word) ? "string" : `"${word}"`
}

function choiceMembers(system: System): readonly string[] {
  const actions = buildVariants(system).flatMap(({ model }) =>
    model.actions.map(({ name, choices }) => ({
      name,
      choices: typeof choices === "function" ? [...choices(model.initial)] : choices,
    })),
  )
  return [...groupBy(actions, ({ name }) => name)]
    .map(([name, variants]) => `${name}: ${typeOfValues(variants.flatMap(({ choices }) => choices))}`)
    .sort()
}

function typeOfValues(values: readonly unknown[]): string {
  const types: string[] = []
  const lists: unknown[][] = []
  const records: object[] = []
  for (const value of values) {
    if (value === null) types.push("null")
    else if (Array.isArray(value)) lists.push(value)
    else if (typeof value === "object") records.push(value)
    else types.push(typeof value)
  }
  if (lists.length > 0) types.push(`ReadonlyArray<${typeOfValues(lists.flat())}>`)
  if (records.length > 0) types.push(typeOfRecords(records))
  return union(types)
}

function typeOfRecords(records: readonly object[]): string {
  const fields = [...new Set(records.flatMap(Object.keys))].map((key) => {
    const values = records.map((record) => partAt(record, [key])).filter((value) => value !== undefined)
    return `${key}${values.length < records.length ? "?" : ""}: ${typeOfValues(values)}`
  })
  return fields.length === 0 ? "Record<string, never>" : `{ ${fields.join("; ")} }`
}
