import type { ByteReader, ByteWriter } from "../bytes.ts"
import type { Field, Fields } from "./fields.ts"

/** How a message lies on the wire. */
export interface Encoding {
  readonly version: number
  readonly isFlexible: boolean
}

export type Struct = { readonly [name: string]: unknown }

/** The fields that a version always has, in their order. */
function untagged(fields: Fields, { version }: Encoding): readonly (readonly [string, Field<unknown>])[] {
  return Object.entries(fields).filter(([, field]) => field.isIn(version) && field.tag === undefined)
}

/** A length of -1 means null. A flexible version adds 1 to each length. */
function writeLength(to: ByteWriter, { type }: Field<unknown>, length: number, { isFlexible }: Encoding): void {
  if (isFlexible) to.varint(length + 1)
  else to.number(type.kind === "string" ? "int16" : "int32", length)
}

function readLength(from: ByteReader, { type }: Field<unknown>, { isFlexible }: Encoding): number {
  return isFlexible ? from.varint() - 1 : from.number(type.kind === "string" ? "int16" : "int32")
}

function write(to: ByteWriter, field: Field<unknown>, value: unknown, encoding: Encoding): void {
  const { type } = field
  switch (type.kind) {
    case "bigint":
      to.bigint(value as bigint)
      break
    case "uuid":
      to.bytes(Buffer.from(String(value).replaceAll("-", ""), "hex"))
      break
    case "string":
    case "bytes": {
      const bytes = typeof value === "string" ? Buffer.from(value) : (value as Buffer | null)
      writeLength(to, field, bytes?.length ?? -1, encoding)
      if (bytes !== null) to.bytes(bytes)
      break
    }
    case "array": {
      const items = value as readonly unknown[] | null
      writeLength(to, field, items?.length ?? -1, encoding)
      for (const item of items ?? []) write(to, type.items, item, encoding)
      break
    }
    case "struct":
      if (field.isNullable) to.number("int8", value === null ? -1 : 1)
      if (value !== null) writeStruct(to, type.fields, value as Struct, encoding)
      break
    default:
      to.number(type.kind === "bool" ? "int8" : type.kind, Number(value))
  }
}

/** Writes the fields that a version has. A field that is not given gets its fallback. */
export function writeStruct(to: ByteWriter, fields: Fields, struct: Struct, encoding: Encoding): void {
  for (const [name, field] of untagged(fields, encoding))
    write(to, field, struct[name] === undefined ? field.fallback : struct[name], encoding)
  if (encoding.isFlexible) to.varint(0) // tagged fields
}

function read(from: ByteReader, field: Field<unknown>, encoding: Encoding): unknown {
  const { type } = field
  switch (type.kind) {
    case "bigint":
      return from.bigint()
    case "bool":
      return from.number("int8") !== 0
    case "uuid":
      return from
        .bytes(16)
        .toString("hex")
        .replace(/(.{8})(.{4})(.{4})(.{4})(.{12})/, "$1-$2-$3-$4-$5")
    case "string":
    case "bytes":
    case "array": {
      const length = readLength(from, field, encoding)
      if (length < 0) return null
      if (type.kind === "array") return Array.from({ length }, () => read(from, type.items, encoding))
      return type.kind === "string" ? from.bytes(length).toString("utf8") : from.bytes(length)
    }
    case "struct":
      return field.isNullable && from.number("int8") < 0 ? null : readStruct(from, type.fields, encoding)
    default:
      return from.number(type.kind)
  }
}

/** Reads a struct. A field that the version lacks gets its fallback, and an unknown tag is skipped. */
export function readStruct(from: ByteReader, fields: Fields, encoding: Encoding): Struct {
  const struct = Object.fromEntries(Object.entries(fields).map(([name, { fallback }]) => [name, fallback]))
  for (const [name, field] of untagged(fields, encoding)) struct[name] = read(from, field, encoding)
  for (let left = encoding.isFlexible ? from.varint() : 0; left > 0; left -= 1) {
    const tag = from.varint()
    const end = from.varint() + from.position
    for (const [name, field] of Object.entries(fields))
      if (field.tag === tag) struct[name] = read(from, field, encoding)
    from.position = end
  }
  return struct
}
