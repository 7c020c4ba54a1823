// Corrects an event before its schema validates it: `{ offset: "7", key: null }` is read as `{ offset: 7 }`. The
// corrections are derived once from the schema's JSON Schema, so a text becomes a number only where the schema wants a
// number, and `null` is dropped only where it is no valid value.

import type * as z from "zod"
import { isRecord } from "../../../support/collections.ts"
import { itemAt, type SchemaShape, shapeOf } from "../../../support/shape.ts"

/** Returns the data itself if it needs no correction, and else a copy. */
type Coercion = (data: unknown) => unknown

/**
 * Corrects two things that recorders write differently, before a schema sees them. Numbers may be text, as clients in
 * JavaScript give offsets. `null` means that a field was not recorded.
 */
export const createCoercion = (schema: z.ZodType): Coercion => buildCoercion([shapeOf(schema)], false)

const branchesOf = (shape: SchemaShape): readonly SchemaShape[] =>
  (shape.anyOf ?? shape.oneOf)?.flatMap(branchesOf) ?? [shape]

const ofType = (shapes: readonly SchemaShape[], ...types: readonly string[]): readonly SchemaShape[] =>
  shapes.filter(({ type }) => [type].flat().some((one) => types.includes(one as string)))

/** For a place where any of these shapes may stand. */
function buildCoercion(alternatives: readonly SchemaShape[], isOptional: boolean): Coercion {
  const shapes = alternatives.flatMap(branchesOf)
  // A shape without a type accepts any value. It keeps `null` only where the field is required.
  const takesNull = ofType(shapes, "null").length > 0 || (!isOptional && shapes.some(({ type }) => type === undefined))
  const inText = buildTextCoercion(shapes)
  const inList = buildListCoercion(ofType(shapes, "array"))
  const inMap = buildMapCoercion(ofType(shapes, "object"))
  return (data) => {
    if (typeof data === "string") return inText === undefined ? data : inText(data)
    if (typeof data !== "object") return data
    if (data === null) return takesNull ? null : undefined
    if (Array.isArray(data)) return inList === undefined ? data : inList(data)
    return inMap !== undefined && isRecord(data) ? inMap(data) : data
  }
}

/** Turns a text of digits into a number, unless one of the shapes accepts that text as it is. Undefined if no text needs that. */
function buildTextCoercion(shapes: readonly SchemaShape[]): ((text: string) => unknown) | undefined {
  const texts = ofType(shapes, "string")
  const takesAnyText = texts.some((one) => one.pattern === undefined && one.enum === undefined)
  if (takesAnyText || ofType(shapes, "integer", "number").length === 0) return undefined
  const words = texts.flatMap((one) => one.enum ?? [])
  const patterns = texts.flatMap(({ pattern }) => (pattern === undefined ? [] : [new RegExp(pattern)]))
  return (text) =>
    !/^-?\d+$/.test(text) || words.includes(text) || patterns.some((one) => one.test(text)) ? text : Number(text)
}

function buildListCoercion(shapes: readonly SchemaShape[]): ((list: readonly unknown[]) => unknown) | undefined {
  if (shapes.length === 0) return undefined
  const at = (index: number): Coercion =>
    buildCoercion(
      shapes.map((shape) => itemAt(shape, index) ?? {}),
      false,
    )
  const length = Math.max(...shapes.map(({ prefixItems = [] }) => prefixItems.length))
  const first = Array.from({ length }, (_, index) => at(index))
  const rest = at(length)
  return (list) => {
    let copy: unknown[] | undefined
    for (let index = 0; index < list.length; index += 1) {
      const item = (index < length ? (first[index] as Coercion) : rest)(list[index])
      if (item === list[index]) continue
      copy ??= list.slice()
      copy[index] = item
    }
    return copy ?? list
  }
}

function buildMapCoercion(
  shapes: readonly SchemaShape[],
): ((map: Readonly<Record<string, unknown>>) => unknown) | undefined {
  if (shapes.length === 0) return undefined
  const fields = new Map<string, Coercion>()
  for (const name of shapes.flatMap(({ properties = {} }) => Object.keys(properties))) {
    const isOptional = !shapes.some(({ required }) => required?.includes(name))
    const alternatives = shapes.flatMap(({ properties }) => properties?.[name] ?? [])
    fields.set(name, buildCoercion(alternatives, isOptional))
  }
  const open = shapes.flatMap(({ additionalProperties: any }) => (typeof any === "object" && any.type ? [any] : []))
  const others = open.length === 0 ? undefined : buildCoercion(open, false)
  return (map) => {
    let copy: Record<string, unknown> | undefined
    for (const name in map) {
      const given = map[name]
      if (typeof given === "number") continue
      const coerce = fields.get(name) ?? others
      const field = coerce === undefined ? given : coerce(given)
      if (field === given) continue
      copy ??= { ...map }
      copy[name] = field
    }
    return copy ?? map
  }
}
