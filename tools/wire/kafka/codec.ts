/**
 * Encodes and decodes Kafka messages from the field definitions of their APIs, so that no API has a codec of its own. A
 * field that an API version lacks is not on the wire, and is read as its fallback value. In a flexible version, lengths
 * are varints, and each struct ends with optional tagged fields. Decoding counts the entries of lists against a budget,
 * so that a malformed message cannot exhaust the memory.
 */
import { type ByteReader, ByteWriter, readAll } from "../bytes.ts"
import { type DecodeBudget, DecodeError, decodePart, prefixError } from "../decode-error.ts"
import type { WireField, WireFields } from "./fields.ts"

/** How a message lies on the wire. */
export interface MessageEncoding {
  readonly version: number
  readonly isFlexible: boolean
}

export type MessageStruct = { readonly [name: string]: unknown }

/** The fields of a struct in one version. */
interface Layout {
  /** All of them, in their order. `isRead` is false for a field that is tagged, or not in this version. */
  readonly all: readonly (NamedField & { readonly isRead: boolean })[]
  /** Those that it always has, in their order. */
  readonly untagged: readonly NamedField[]
  readonly tagged: readonly NamedField[]
}

interface NamedField {
  readonly name: string
  readonly field: WireField<unknown>
}

const layouts = new WeakMap<WireFields, Layout[]>()

function layoutOf(fields: WireFields, { version }: MessageEncoding): Layout {
  const known = layouts.get(fields) ?? []
  if (known[version] !== undefined) return known[version]
  const all = Object.entries(fields).map(([name, field]) => ({
    name,
    field,
    isRead: field.isIn(version) && field.tag === undefined,
  }))
  known[version] = {
    all,
    untagged: all.filter(({ isRead }) => isRead),
    tagged: all.filter(({ field }) => field.isIn(version) && field.tag !== undefined),
  }
  layouts.set(fields, known)
  return known[version]
}

/** A header ends with tagged fields, of which we know none. */
export const headerTags: WireFields = {}

/** A length of -1 means null. A flexible version adds 1 to each length. */
function writeLength(
  to: ByteWriter,
  { type }: WireField<unknown>,
  length: number,
  { isFlexible }: MessageEncoding,
): void {
  if (isFlexible) to.varint(length + 1)
  else to.number(type.kind === "string" ? "int16" : "int32", length)
}

function readLength(from: ByteReader, { type }: WireField<unknown>, { isFlexible }: MessageEncoding): number {
  return isFlexible ? from.varint() - 1 : from.number(type.kind === "string" ? "int16" : "int32")
}

function write(to: ByteWriter, field: WireField<unknown>, value: unknown, encoding: MessageEncoding): void {
  const { type } = field
  switch (type.kind) {
    case "bigint":
      to.bigint(BigInt(value as bigint | number))
      break
    case "uuid":
      to.bytes(Buffer.from(String(value).replaceAll("-", ""), "hex"))
      break
    case "string":
    case "bytes": {
      const given = value as string | Buffer | null
      const size = typeof given === "string" ? Buffer.byteLength(given) : (given?.length ?? -1)
      writeLength(to, field, size, encoding)
      if (typeof given === "string") to.utf8(given, size)
      else if (given !== null) to.bytes(given)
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
      if (value !== null) writeStruct(to, type.fields, value as MessageStruct, encoding)
      break
    default:
      to.number(type.kind === "bool" ? "int8" : type.kind, Number(value))
  }
}

/** Writes the fields that a version has. A field that is not given gets its fallback. */
export function writeStruct(
  to: ByteWriter,
  fields: WireFields,
  struct: MessageStruct,
  encoding: MessageEncoding,
): void {
  const { untagged, tagged } = layoutOf(fields, encoding)
  for (const { name, field } of untagged) {
    const value = struct[name]
    write(to, field, value === undefined ? field.fallback : value, encoding)
  }
  if (encoding.isFlexible && tagged.length === 0) to.varint(0)
  else if (encoding.isFlexible) writeTags(to, tagged, struct, encoding)
}

function writeTags(to: ByteWriter, tagged: Layout["tagged"], struct: MessageStruct, encoding: MessageEncoding): void {
  const given = tagged.filter(({ name, field: { fallback } }) => (struct[name] ?? fallback) !== fallback)
  to.varint(given.length)
  for (const { name, field } of given) {
    const part = new ByteWriter()
    write(part, field, struct[name], encoding)
    const bytes = part.done()
    to.varint(Number(field.tag)).varint(bytes.length).bytes(bytes)
  }
}

/** How a message lies on the wire, and the memory that is left for it. */
export interface DecodeContext extends MessageEncoding {
  readonly budget: DecodeBudget
}

function read(from: ByteReader, field: WireField<unknown>, reading: DecodeContext): unknown {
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
function readSized(from: ByteReader, field: WireField<unknown>, reading: DecodeContext): unknown {
  const { type } = field
  const length = readLength(from, field, reading)
  if (length === -1 && field.isNullable) return field.fallback
  if (length === -1) throw new DecodeError("it is null, which the protocol does not allow")
  if (type.kind !== "array") return type.kind === "string" ? from.utf8(length) : from.bytes(length)
  if (length > from.left)
    throw new DecodeError(`it announces ${length} entries, which is more than the bytes that follow`)
  return reading.budget.list(length, () => read(from, type.items, reading))
}

/** Reads a struct. A field that the version lacks gets its fallback, and an unknown tag is skipped. */
export function readStruct(from: ByteReader, fields: WireFields, reading: DecodeContext): MessageStruct {
  const { all, tagged } = layoutOf(fields, reading)
  const struct: Record<string, unknown> = {}
  let part = ""
  try {
    for (const { name, field, isRead } of all) {
      part = name
      struct[name] = isRead ? read(from, field, reading) : field.fallback
    }
    part = "tagged fields"
    const count = reading.isFlexible ? from.varint() : 0
    if (count > 0) readTags(from, count, tagged, reading, struct)
  } catch (error) {
    throw prefixError(part, error)
  }
  return struct
}

function readTags(
  from: ByteReader,
  count: number,
  tagged: Layout["tagged"],
  reading: DecodeContext,
  struct: Record<string, unknown>,
): void {
  reading.budget.list(count, () => {
    const tag = from.varint()
    const bytes = from.bytes(from.varint())
    for (const { name, field } of tagged)
      if (field.tag === tag) struct[name] = decodePart(name, () => readAll(bytes, (part) => read(part, field, reading)))
  })
}
