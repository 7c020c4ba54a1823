import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { Ajv } from "ajv"
import { expect, test } from "vitest"
import { parse } from "yaml"
import { packageRoot } from "../../src/support/package-root.ts"
import { listFiles } from "../helpers/project-files.ts"

/** A validator of its own, as editors have one. */
const ajv = new Ajv({ allErrors: true, strictTypes: false })
const folder = join(packageRoot, "spec/schema")
for (const name of listFiles("spec/schema", ".json"))
  ajv.addSchema(JSON.parse(readFileSync(join(folder, name), "utf8")), name)

/** What is wrong with a text, each with its place. That a branch was taken (`if`) is no mistake of its own. */
function mistakes(schema: string, text: string): readonly string[] {
  const validate = ajv.getSchema(`${schema}.schema.json`)
  validate?.(parse(text))
  const errors = (validate?.errors ?? []).filter(({ keyword }) => keyword !== "if")
  return errors.map(({ instancePath, keyword, params }) => {
    const name: unknown = params.additionalProperty ?? params.missingProperty
    return `${instancePath}: ${keyword}${name === undefined ? "" : ` ${name}`}`
  })
}

test.each([
  ["scenario", "spec/scenarios"],
  ["trace", "traces"],
  ["bug", "spec/bugs"],
  ["profile", "spec/profiles"],
  ["rule", "spec/rules"],
  ["term", "spec/terms"],
])("the schema of a %s accepts every file in %s", (schema, place) => {
  const names = readdirSync(join(packageRoot, place), { recursive: true, encoding: "utf8" })
  // The schema has only our own keys, and these scenarios are written with Kafka's.
  const borrowing = ["slow-handler.yaml", "skipped-at-latest.yaml", "librdkafka-auto-commit.yaml"]
  const files = names.filter((file) => file.endsWith(".yaml") && !borrowing.includes(file))
  const found = files.map(
    (file) => [file, mistakes(schema, readFileSync(join(packageRoot, place, file), "utf8"))] as const,
  )
  expect(found.length).toBeGreaterThan(10)
  expect(found.filter(([, wrong]) => wrong.length > 0)).toEqual([])
})

const head = "model: cluster\nabout: x\n"

test.each([
  ["about: x", ": required model"],
  ["model: cluster", ": required about"],
  ["model: clster\nabout: x", "/model: enum"],
  [`${head}confg: {}`, ": additionalProperties confg"],
  [`${head}config: { kafka: { brokrs: 3 } }`, "/config/kafka: additionalProperties brokrs"],
  [`${head}config: { kafka: { brokers: three } }`, "/config/kafka/brokers: type"],
  [`${head}config: { kafka: { uncleanElection: maybe } }`, "/config/kafka/uncleanElection: enum"],
  [`${head}run: { seed: 4294967297 }`, "/run/seed: maximum"],
  ["model: zookeeper\nabout: x\nconfig: { kafka: {} }", "/config: additionalProperties kafka"],
])("the schema of a scenario finds one mistake in %j", (text, mistake) => {
  expect(mistakes("scenario", text)).toEqual([mistake])
})

test("the schema of a rule wants to know what a simplification hides", () => {
  const rule = "- { id: a.b, says: x, source: { document: x }, status: modelled, coarse: x"
  expect(mistakes("rule", `${rule} }`)).toEqual(["/0: dependencies hides"])
  expect(mistakes("rule", `${rule}, hides: none found }`)).toEqual([])
})
