import { readFileSync } from "node:fs"
import { join } from "node:path"
import { findMutant } from "../properties/mutants/index.ts"
import { systems } from "../properties/systems.ts"
import type { Property } from "../src/engine/index.ts"
import { configsByGrain } from "../src/formats/spec/grains.ts"
import { readRules } from "../src/formats/spec/rules.ts"
import { propertiesByName, type System } from "../src/formats/spec/system.ts"
import { groupBy } from "../src/support/collections.ts"
import { invariant } from "../src/support/errors.ts"
import { packageRoot } from "../src/support/package-root.ts"

type Row = Pick<Property<object>, "name" | "says" | "kind" | "cites"> & { readonly need?: string }

const folder = join(packageRoot, "spec/rules")

/** What is modelled, topic by topic: the names of the properties. A topic is a file of rules. Descriptions are left to `quorate list`. */
export function propertiesByTopic(): string {
  const rules = readRules(folder)
  const rows = ofSystems((system) =>
    configsByGrain(system)
      .flatMap(system.properties)
      .filter(({ name }) => system.needOf?.(name) === undefined),
  )
  const topicOf = new Map(rules.map(({ id, file }) => [id, file]))
  const topics = [...new Set(topicOf.values())].map((file) => ({
    file,
    properties: rows.filter(({ kind, cites = [] }) => kind !== "sometimes" && topicOf.get(cites[0] ?? "") === file),
  }))
  return topics
    .map(({ file, properties }) => {
      const names = properties.length === 0 ? "" : `\n  Properties: ${properties.map(linked).join(", ")}`
      return `- **[${title(file)}](../../spec/rules/${file}).** ${introduction(file)}${names}`
    })
    .join("\n")
}

/** Goals, which a run should reach. */
export const goals = (): string =>
  rowsWithNeed((one) => one.kind === "sometimes" && one.isNotice !== true)
    .map(linked)
    .join(", ")

/** The properties that a system gives only under a condition, by condition. */
export function conditional(): string {
  const byNeed = groupBy(
    rowsWithNeed(({ kind }) => kind !== "sometimes"),
    ({ need }) => need,
  )
  const rows = [...byNeed].map(([need, some]) => `| ${some.map(linked).join(", ")} | ${need} |`)
  return ["| Properties | Needs |", "|---|---|", ...rows].join("\n")
}

const propertiesOf = (system: System): readonly Property<object>[] =>
  configsByGrain(system).flatMap((config) => propertiesByName(system, config))

function rowsWithNeed(isWanted: (one: Property<object>) => boolean): readonly Row[] {
  return ofSystems((system) =>
    propertiesOf(system)
      .filter(isWanted)
      .flatMap((one) => {
        const need = system.needOf?.(one.name)
        return need === undefined ? [] : [{ ...one, need }]
      }),
  )
}

/** The properties of all systems, each once. Two systems can define different properties under one name. */
function ofSystems(properties: (system: System) => readonly Row[]): readonly Row[] {
  const byName = new Map(systems.flatMap(properties).map((row) => [`${row.name} ${row.says}`, row]))
  return [...byName.values()]
}

/** `kafka/control-requests.yaml` is `Kafka: control requests`. */
function title(file: string): string {
  const [first = "", second] = file.replace(".yaml", "").replaceAll("-", " ").replace("kip ", "KIP-").split("/")
  const system =
    { kafka: "Kafka", kraft: "KRaft", zookeeper: "ZooKeeper" }[first] ?? first[0]?.toUpperCase() + first.slice(1)
  return second === undefined ? system : `${system}: ${second}`
}

/** The comment at the top of a file of rules. */
function introduction(file: string): string {
  const lines = readFileSync(join(folder, file), "utf8").split("\n")
  const end = lines.findIndex((line) => !line.startsWith("#"))
  invariant(end > 0, `spec/rules/${file} must begin with a comment that says what its rules are about`)
  return lines
    .slice(0, end)
    .map((line) => line.replace(/^# ?/, ""))
    .join(" ")
}

const code = (text: string): string => `\`${text}\``

/** A name leads to the trace of a mutant that violates the property. */
function linked({ name, says }: Pick<Row, "name" | "says">): string {
  const wrong = findMutant({ name, says })
  return wrong === undefined ? code(name) : `[${code(name)}](../../traces/${wrong.system}/${name}.yaml)`
}
