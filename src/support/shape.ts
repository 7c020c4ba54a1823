/**
 * Answers questions about what a zod schema accepts, for error messages and help texts: which keys or values are valid
 * at a path, what the defaults are, and how to say in words what was expected. It works on the schema's JSON Schema
 * form, which is called its shape here.
 */
import * as z from "zod"
import { cached } from "./collections.ts"
import { joinTruncated, normaliseName } from "./nearest.ts"
import { type DataPath, formatPath } from "./problem.ts"

/** Another key of a configuration, which decides whether a key has an effect. */
export interface KeyCondition {
  readonly key: string
  /** Without it, any value counts that switches the key on. */
  readonly value?: string
  /** Whether the effect needs that value, or is ruled out by it. */
  readonly isRequired: boolean
}

/** The part of JSON Schema that our definitions come out as; read only to phrase what was expected. */
export interface SchemaShape {
  readonly type?: string
  readonly description?: string
  readonly default?: unknown
  /** For a rule choice: the label of each value, such as `current`, `older` or `wrong`. `labelled` has the same as a text. */
  readonly labels?: Readonly<Record<string, string>>
  readonly labelled?: string
  readonly conditions?: readonly KeyCondition[]
  /**
   * The name of a sibling key that takes the place of this one, as `replicas` does for `startIndex`. Where that key is set, this
   * one gets no shared default, and keeps no earlier value.
   */
  readonly replacedBy?: string
  /** Set for a list that a single value cannot stand for, because that would be ambiguous. */
  readonly needsList?: true
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly properties?: Readonly<Record<string, SchemaShape>>
  readonly required?: readonly string[]
  readonly additionalProperties?: SchemaShape | boolean
  readonly items?: SchemaShape
  readonly prefixItems?: readonly SchemaShape[]
  readonly anyOf?: readonly SchemaShape[]
  readonly oneOf?: readonly SchemaShape[]
  readonly minimum?: number
  readonly maximum?: number
  readonly minLength?: number
  readonly pattern?: string
}

const shapes = new WeakMap<z.ZodType, SchemaShape>()

/** What a schema accepts as input, as JSON Schema. */
export function shapeOf(schema: z.ZodType): SchemaShape {
  const shape = shapes.get(schema) ?? (z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as SchemaShape)
  shapes.set(schema, shape)
  return shape
}

const branches = (shape: SchemaShape): readonly SchemaShape[] => shape.anyOf ?? shape.oneOf ?? [shape]

/** The shapes that may stand at a path: several where there are alternatives, none where nothing may. */
export function shapesAt(shape: SchemaShape, path: DataPath): readonly SchemaShape[] {
  const [head, ...rest] = path
  if (head === undefined) return branches(shape)
  return branches(shape).flatMap((branch) => {
    const below =
      member(branch, String(head)) ?? (/^\d+$/.test(String(head)) ? itemAt(branch, Number(head)) : undefined)
    return below === undefined ? [] : shapesAt(below, rest)
  })
}

/** The shape of an item of a list. */
export const itemAt = ({ prefixItems, items }: SchemaShape, index: number): SchemaShape | undefined =>
  prefixItems?.[index] ?? items

function member(shape: SchemaShape, name: string): SchemaShape | undefined {
  if (shape.properties !== undefined && Object.hasOwn(shape.properties, name)) return shape.properties[name]
  return typeof shape.additionalProperties === "object" ? shape.additionalProperties : undefined
}

const keys = new WeakMap<SchemaShape, readonly string[]>()

/** The names that may stand as keys at a path. */
export function keysAt(shape: SchemaShape, path: DataPath): readonly string[] {
  const lists = shapesAt(shape, path).map((one) => cached(keys, one, () => Object.keys(one.properties ?? {})))
  return lists.length === 1 ? (lists[0] as readonly string[]) : [...new Set(lists.flat())]
}

/** Every default of a shape, by its dotted path; `*` stands for any name or any item. */
export function collectDefaults(shape: SchemaShape, path: DataPath = []): Readonly<Record<string, unknown>> {
  const own = shape.properties === undefined && shape.default !== undefined ? { [formatPath(path)]: shape.default } : {}
  const below = branches(shape).flatMap(({ properties = {}, additionalProperties, items = additionalProperties }) => [
    ...Object.entries(properties).map(([name, part]) => collectDefaults(part, [...path, name])),
    typeof items === "object" ? collectDefaults(items, [...path, "*"]) : {},
  ])
  return Object.assign(own, ...below)
}

/** Where in a shape a key is valid, however it is spelled, the highest place first; `*` stands for any name. */
export function findPathsTo(shape: SchemaShape, key: string): readonly DataPath[] {
  const found: DataPath[] = []
  let level: readonly (readonly [DataPath, SchemaShape])[] = [[[], shape]]
  while (level.length > 0) {
    const below = level.flatMap(([path, one]) =>
      branches(one).flatMap(({ properties = {}, additionalProperties: any }) => [
        ...Object.entries(properties).map(([name, part]) => [[...path, name], part] as const),
        ...(typeof any === "object" ? [[[...path, "*"], any] as const] : []),
      ]),
    )
    found.push(
      ...below.map(([path]) => path).filter((path) => normaliseName(String(path.at(-1))) === normaliseName(key)),
    )
    level = below
  }
  return found
}

/** The values that may stand at a path, where they can be listed. */
export function choicesAt(shape: SchemaShape, path: DataPath): readonly string[] {
  const all = shapesAt(shape, path).flatMap((one) => ("const" in one ? [one.const] : (one.enum ?? [])))
  return [...new Set(all.map((value) => String(value)))]
}

/** What a shape accepts, in words: `a whole number from 1 to 7`, `one of on, off`. */
export function describeExpected(shapes: readonly SchemaShape[]): string {
  const words = [...new Set(shapes.map(describeShape).filter((one) => one !== ""))]
  return words.length === 0 ? "something else" : words.join(" or ")
}

function describeShape(shape: SchemaShape): string {
  if ("const" in shape) return String(shape.const)
  if (shape.enum !== undefined) return `one of ${joinTruncated(shape.enum.map(String))}`
  switch (shape.type) {
    case "integer":
      return `a whole number${describeRange(shape)}`
    case "number":
      return `a number${describeRange(shape)}`
    case "string":
      return shape.minLength === undefined || shape.minLength === 0 ? "text" : "text that is not empty"
    case "boolean":
      return "true or false"
    case "array":
      return "a list"
    case "object":
      return "a map of names to values"
    case "null":
      return "null"
    default:
      return ""
  }
}

function describeRange({ minimum = Number.MIN_SAFE_INTEGER, maximum = Number.MAX_SAFE_INTEGER }: SchemaShape): string {
  const from = minimum > Number.MIN_SAFE_INTEGER
  const to = maximum < Number.MAX_SAFE_INTEGER
  if (from && to) return ` from ${minimum} to ${maximum}`
  return from ? ` of at least ${minimum}` : to ? ` of at most ${maximum}` : ""
}

/** What was found instead, in words, and never too long for a line. */
export function describeFound(value: unknown): string {
  if (value === undefined || value === null) return "nothing"
  if (Array.isArray(value)) return value.length === 0 ? "an empty list" : "a list"
  if (typeof value === "object" && value !== null) return "a map"
  const text = JSON.stringify(value)
  return text.length > 60 ? `${text.slice(0, 60)}…` : text
}
