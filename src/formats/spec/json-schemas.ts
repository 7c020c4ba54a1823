/**
 * Generates the JSON Schemas with which editors complete and check scenarios, traces and the other YAML files. They are
 * derived from the zod schemas that validate those files, so the two cannot drift apart.
 */

import * as z from "zod"
import { reportSchema } from "../../report/schema.ts"
import { groupBy } from "../../support/collections.ts"
import type { DataPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { bugSchema, outOfScopeSchema } from "./bugs.ts"
import { clusterKeySchema } from "./cluster-source.ts"
import { profileSchema } from "./profiles.ts"
import { listRealDefaults } from "./real-defaults.ts"
import { rulesSchema } from "./rules.ts"
import { scenarioFileSchema } from "./scenario-schema.ts"
import type { System } from "./system.ts"
import { termSchema } from "./terms.ts"

/** A JSON Schema, by the name of its file. */
export type JsonSchemas = Readonly<Record<string, object>>

const scenarioFile = "scenario.schema.json"
const historyFile = "history.schema.json"

/** Where the file of a schema is. Histories are written by other programs, so their schema stands beside the manual. */
export const schemaFolder = (name: string): string => (name === historyFile ? "docs" : "spec/schema")

/** The schemas that give completion in editors, made of the definitions that files are checked by. */
export function buildJsonSchemas(
  systems: readonly System[],
  { trace, incident, plan, history }: Readonly<Record<"trace" | "incident" | "plan" | "history", z.ZodType>>,
): JsonSchemas {
  return {
    [scenarioFile]: addTitle("A scenario of Quorate", {
      ...withClusterKey(byModel(scenarioFileSchema, systems, "")),
      definitions: configurations(systems),
    }),
    "trace.schema.json": addTitle("A trace of Quorate", byModel(trace, systems, scenarioFile)),
    "incident.schema.json": addTitle(
      "An incident for Quorate to replay",
      withClusterKey(byModel(incident, systems, scenarioFile)),
    ),
    "plan.schema.json": addTitle(
      "A change plan for Quorate to check",
      withClusterKey(byModel(plan, systems, scenarioFile)),
    ),
    [historyFile]: addTitle("A line of a history that Quorate checks", numbersAsText(toEditorSchema(history))),
    "report.schema.json": addTitle("The result of a check of Quorate", toEditorSchema(reportSchema)),
    "bug.schema.json": addTitle("A bug of Quorate's corpus", {
      if: { required: ["outOfScope"] },
      // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
      then: toEditorSchema(outOfScopeSchema),
      else: byModel(bugSchema, systems, scenarioFile),
    }),
    "term.schema.json": addTitle("A word that Quorate explains", byModel(termSchema, systems, scenarioFile)),
    "profile.schema.json": addTitle("A version of a system", bySystem(systems)),
    "rule.schema.json": addTitle("A file of Quorate's catalogue of rules", toEditorSchema(rulesSchema)),
  }
}

/** The configuration of each system. It is in the schema of scenarios, and the other schemas refer to it there. */
const configurations = (systems: readonly System[]): Readonly<Record<string, object>> =>
  Object.fromEntries(systems.map((system) => [system.name, configuration(system)]))

/** Editors also accept the real names of settings, such as `cleanup.policy` under `kafka`. */
function configuration(system: System): object {
  const { about, config, knownSettings = [] } = system
  const schema = { description: about, ...toEditorSchema(config) }
  for (const { path, value } of listRealDefaults(system))
    Object.assign(partAt(schema, toSchemaPath(path)) ?? {}, { default: value })
  // A setting with `gather` is left out, because its name is a pattern such as `server.#`.
  for (const { name, in: part, is, gather } of knownSettings) {
    const keys = partAt(schema, ["properties", part, "properties"]) as Record<string, object> | undefined
    if (keys && is && !gather) keys[name] ??= { description: `Sets ${is}` }
  }
  const unused = knownSettings.filter((one) => one.unused !== undefined && one.is === undefined)
  for (const [part, settings] of groupBy(unused, (one) => one.in)) {
    const section = partAt(schema, toSchemaPath(part.split("."))) as { readonly properties?: object } | undefined
    const names = settings.map(({ name }) => name).filter((name) => !Object.hasOwn(section?.properties ?? {}, name))
    const pattern = `^(${names.join("|").replaceAll(".", "\\.").replaceAll("*", ".+")})$`
    const description = "A setting of Kafka that this model does not use. The result names it."
    if (section) Object.assign(section, { patternProperties: { [pattern]: { description } } })
  }
  return schema
}

const toSchemaPath = (path: DataPath): DataPath =>
  path.flatMap((key) => (key === "*" ? ["additionalProperties"] : ["properties", key]))

/** The value of `model` decides what may stand under `config`. */
function byModel(schema: z.ZodType, systems: readonly System[], definedIn: string): object {
  const base = toEditorSchema(schema)
  const names = systems.map(({ name }) => name)
  const properties = base.properties as Record<string, object>
  return {
    ...base,
    properties: { ...properties, ...(names.length > 0 ? { model: { ...properties.model, enum: names } } : {}) },
    allOf: names.map((name) => ({
      if: { properties: { model: { const: name } }, required: ["model"] },
      // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
      then: { properties: { config: { $ref: `${definedIn}#/definitions/${name.replaceAll("/", "~1")}` } } },
    })),
  }
}

/** The files under `cluster` can take the place of `model`, and so can `extends`. */
function withClusterKey(schema: object): object {
  const { properties, required } = schema as { readonly properties: object; readonly required: readonly string[] }
  return {
    ...schema,
    properties: { ...properties, cluster: toEditorSchema(clusterKeySchema) },
    required: required.filter((key) => key !== "model"),
    if: { anyOf: [{ required: ["cluster"] }, { required: ["extends"] }] },
    else: { required: ["model"] },
  }
}

/** Only systems with versions have profiles. */
function bySystem(systems: readonly System[]): object {
  const one = { enum: systems.filter(({ profileAt }) => profileAt !== undefined).map(({ name }) => name) }
  const base = toEditorSchema(profileSchema)
  const properties = base.properties as Record<string, object>
  return {
    ...base,
    properties: {
      ...properties,
      system: { ...properties.system, anyOf: [one, { type: "array", items: one, minItems: 1 }] },
    },
  }
}

/** A schema without the keywords of our own that an editor would not know. */
function toEditorSchema(schema: z.ZodType): Record<string, unknown> {
  const { $schema: _, ...rest } = z.toJSONSchema(schema, {
    io: "input",
    target: "draft-7",
    unrepresentable: "any",
    override: ({ jsonSchema }) => {
      delete jsonSchema.labels
      delete jsonSchema.labelled
      delete jsonSchema.conditions
      delete jsonSchema.replacedBy
      delete jsonSchema.needsList
    },
  })
  return rest
}

/** Whole numbers of a history may be written as text. */
function numbersAsText(schema: object): object {
  const text = JSON.stringify(schema, (_, part: unknown) =>
    typeof part === "object" && part !== null && "type" in part && part.type === "integer"
      ? { ...part, type: ["integer", "string"], pattern: "^-?\\d+$" }
      : part,
  )
  return JSON.parse(text) as object
}

/** Draft 7 is the newest that all common editors know. */
const addTitle = (title: string, schema: object): object => ({
  $schema: "http://json-schema.org/draft-07/schema#",
  title,
  ...schema,
})

/** The text of a schema file. It is compact, with a line break only after each `},`. */
export const formatSchema = (schema: object): string =>
  `${JSON.stringify(schema, null, 1).replaceAll(/(?<!\},)\n *|(?<=\n) +/g, "")}\n`
