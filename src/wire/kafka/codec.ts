import { type ByteReader, ByteWriter, readAll } from "../bytes.ts"
import { Garbled, type Room, within } from "../garbled.ts"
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

function tagged(fields: Fields, { version }: Encoding): readonly (readonly [string, Field<unknown>])[] {
  return Object.entries(fields).filter(([, field]) => field.isIn(version) && field.tag !== undefined)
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
  if (!encoding.isFlexible) return
  const given = tagged(fields, encoding).filter(([name, { fallback }]) => (struct[name] ?? fallback) !== fallback)
  to.varint(given.length)
  for (const [name, field] of given) {
    const part = new ByteWriter()
    write(part, field, struct[name], encoding)
    const bytes = part.done()
    to.varint(Number(field.tag)).varint(bytes.length).bytes(bytes)
  }
}

/** How a message lies on the wire, and the memory that is left for it. */
export interface Reading extends Encoding {
  readonly room: Room
}

function read(from: ByteReader, field: Field<unknown>, reading: Reading): unknown {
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
    case "array":
      return readSized(from, field, reading)
    case "struct":
      return field.isNullable && from.number("int8") < 0 ? null : readStruct(from, type.fields, reading)
    default:
      return from.number(type.kind)
  }
}

/** Reads a field that begins with its length. */
function readSized(from: ByteReader, field: Field<unknown>, reading: Reading): unknown {
  const { type } = field
  const length = readLength(from, field, reading)
  if (length === -1 && field.isNullable) return field.fallback
  if (length === -1) throw new Garbled("it is null, which the protocol does not allow")
  if (type.kind !== "array") return type.kind === "string" ? from.bytes(length).toString("utf8") : from.bytes(length)
  if (length > from.left) throw new Garbled(`it announces ${length} entries, which is more than the bytes that follow`)
  return reading.room.list(length, () => read(from, type.items, reading))
}

/** Reads a struct. A field that the version lacks gets its fallback, and an unknown tag is skipped. */
export function readStruct(from: ByteReader, fields: Fields, reading: Reading): Struct {
  const struct: { [name: string]: unknown } = {}
  for (const [name, field] of Object.entries(fields)) {
    const isThere = field.isIn(reading.version) && field.tag === undefined
    struct[name] = isThere ? within(name, () => read(from, field, reading)) : field.fallback
  }
  return reading.isFlexible
    ? Object.assign(
        struct,
        within("tagged fields", () => readTags(from, fields, reading)),
      )
    : struct
}

function readTags(from: ByteReader, fields: Fields, reading: Reading): Struct {
  const struct: { [name: string]: unknown } = {}
  reading.room.list(from.varint(), () => {
    const tag = from.varint()
    const bytes = from.bytes(from.varint())
    for (const [name, field] of tagged(fields, reading))
      if (field.tag === tag) struct[name] = within(name, () => readAll(bytes, (part) => read(part, field, reading)))
  })
  return struct
}
