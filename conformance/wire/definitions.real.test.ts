import { readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { ensureJars } from "../../tools/real-servers/jars.ts"
import type { WireField, WireFields } from "../../tools/wire/kafka/fields.ts"
import { apis } from "../../tools/wire/kafka/messages.ts"

/** A message as Kafka describes it, in the jar of its clients. */
interface Schema {
  readonly apiKey: number
  readonly validVersions: string
  readonly flexibleVersions: string
  readonly fields: readonly SchemaField[]
  readonly commonStructs?: readonly Pick<SchemaField, "name" | "fields">[]
}

interface SchemaField {
  readonly name: string
  readonly type: string
  readonly versions: string
  readonly nullableVersions?: string
  readonly tag?: number
  readonly fields?: readonly SchemaField[]
}

/** Reads `3+`, `0-12` or `4`. */
function includes(versions: string, version: number): boolean {
  const [first = "", last = first] = versions.split(/[-+]/)
  return Number(first) <= version && (last === "" || version <= Number(last))
}

/** Kafka has renamed some fields for the sake of later versions. */
const plain = (name: string): string => name.toLowerCase().replace(/v3andbelow|(?<=generationid)ormemberepoch/, "")

function theirs(schema: Schema, fields: readonly SchemaField[], version: number): readonly unknown[] {
  return fields
    .filter(({ versions, tag }) => includes(versions, version) && tag === undefined)
    .map(({ name, type, fields: own, nullableVersions }) => {
      const head = [plain(name), nullableVersions !== undefined]
      const inner = own ?? schema.commonStructs?.find((one) => one.name === type.replace("[]", ""))?.fields
      if (inner === undefined) return [...head, type.replace("records", "bytes")]
      return [...head, type.startsWith("[]") ? "[]" : "", theirs(schema, inner, version)]
    })
}

function ourType({ type }: WireField<unknown>, version: number, prefix = ""): readonly unknown[] {
  if (type.kind === "array") return ourType(type.items, version, "[]")
  return type.kind === "struct" ? [prefix, ours(type.fields, version)] : [prefix + type.kind.replace("bigint", "int64")]
}

function ours(fields: WireFields, version: number): readonly unknown[] {
  return Object.entries(fields)
    .filter(([, field]) => field.isIn(version) && field.tag === undefined)
    .map(([name, field]) => [plain(name), field.isNullable, ...ourType(field, version)])
}

/** Of all other APIs, each version is described. */
const inPart = ["AddPartitionsToTxn"]

describe.each(["kafka-3.9.1", "kafka-4.4.0"] as const)("the schemas of %s", async (release) => {
  const folder = join((await ensureJars(release)).folder, "common/message")
  const read = (name: string): Schema =>
    JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8").replaceAll(/^\s*\/\/.*$/gm, ""))

  // Before 4.1, ListConfigResources and its fields had other names.
  const named = Object.entries(apis).filter(([api]) => api !== "ListConfigResources" || release !== "kafka-3.9.1")

  test.each(named)("%s has the same fields in each version", (api, definition) => {
    const request = read(`${api}Request`)
    const response = read(`${api}Response`)
    const flexible = Number.isFinite(definition.flexibleSince) ? `${definition.flexibleSince}+` : "none"
    expect([definition.key, flexible]).toEqual([request.apiKey, request.flexibleVersions])
    const [first, last] = definition.versions
    const shared = Array.from({ length: last - first + 1 }, (_, index) => first + index).filter((version) =>
      includes(request.validVersions, version),
    )
    expect(shared).not.toEqual([])
    if (!inPart.includes(api)) expect(`${shared[0]}-${shared.at(-1)}`.replace("0-0", "0")).toBe(request.validVersions)
    for (const version of shared) {
      expect(ours(definition.request, version), `request ${version}`).toEqual(theirs(request, request.fields, version))
      expect(ours(definition.response, version), `answer ${version}`).toEqual(
        theirs(response, response.fields, version),
      )
    }
  })
})
