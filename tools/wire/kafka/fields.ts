/**
 * The building blocks with which the messages of Kafka's protocol are declared, such as `int32.since(3).or(-1)`. A
 * declaration is plain data: the codec reads and writes messages by it, and TypeScript derives the message's type from
 * the type of each field's `fallback`. A field is immutable, so `since`, `or` and the like return a changed copy.
 */
import type { NumberType } from "../bytes.ts"

export type WireFields = { readonly [name: string]: WireField<unknown> }

/** A struct as a response has it. */
export type StructOf<Given extends WireFields> = { readonly [name in keyof Given]: Given[name]["fallback"] }

export type WireType =
  | { readonly kind: NumberType | "bigint" | "bool" | "uuid" | "string" | "bytes" }
  | { readonly kind: "array"; readonly items: WireField<unknown> }
  | { readonly kind: "struct"; readonly fields: WireFields }

/** A field of a Kafka message: its type, and the versions that have it. */
export class WireField<Value> {
  readonly type: WireType
  /** The value where a request does not give one, or where the version of a response lacks the field. */
  readonly fallback: Value
  readonly first: number = 0
  readonly last: number = Number.POSITIVE_INFINITY
  readonly isNullable: boolean = false
  /** Optional fields stand at the end of their struct, each with a tag (KIP-482). One that has its fallback is not written. */
  readonly tag: number | undefined

  constructor(type: WireType, fallback: Value) {
    this.type = type
    this.fallback = fallback
  }

  isIn(version: number): boolean {
    return this.first <= version && version <= this.last
  }

  since(first: number): WireField<Value> {
    return this.#with({ first })
  }

  until(last: number): WireField<Value> {
    return this.#with({ last })
  }

  or(fallback: Value): WireField<Value> {
    return this.#with({ fallback })
  }

  nullable(): WireField<Value | null> {
    return this.#with<Value | null>({ isNullable: true, fallback: null })
  }

  /** For a field that is null only in responses to requests that we do not send. */
  nullAsEmpty(): WireField<Value> {
    return this.#with({ isNullable: true })
  }

  tagged(tag: number): WireField<Value> {
    return this.#with({ tag })
  }

  #with<Other>(changes: Partial<WireField<Other>>): WireField<Other> {
    return Object.assign(new WireField(this.type, undefined as Other), this, changes)
  }
}

export const int8 = new WireField({ kind: "int8" }, 0)
export const int16 = new WireField({ kind: "int16" }, 0)
export const uint16 = new WireField({ kind: "uint16" }, 0)
export const int32 = new WireField({ kind: "int32" }, 0)
export const int64 = new WireField({ kind: "int64" }, 0)
export const float64 = new WireField({ kind: "float64" }, 0)
/** An `int64` that may use all its bits, as a producer id does. */
export const bigint = new WireField({ kind: "bigint" }, -1n)
export const bool = new WireField({ kind: "bool" }, false)
export const uuid = new WireField({ kind: "uuid" }, "00000000-0000-0000-0000-000000000000")
export const string = new WireField({ kind: "string" }, "")
export const bytes = new WireField<Buffer>({ kind: "bytes" }, Buffer.alloc(0))

export function struct<Given extends WireFields>(fields: Given): WireField<StructOf<Given>> {
  const fallbacks = Object.entries(fields).map(([name, { fallback }]) => [name, fallback])
  return new WireField({ kind: "struct", fields }, Object.fromEntries(fallbacks))
}

export function array<Item>(items: WireField<Item>): WireField<readonly Item[]> {
  return new WireField<readonly Item[]>({ kind: "array", items }, [])
}

export function structs<Given extends WireFields>(fields: Given): WireField<readonly StructOf<Given>[]> {
  return array(struct(fields))
}

/** The request and the response of one API. Their fields have Kafka's names. */
export interface ApiDefinition {
  readonly key: number
  /** The first and the last version that these fields describe. */
  readonly versions: readonly [first: number, last: number]
  /** From this version on, lengths are short and each struct ends with tagged fields (KIP-482). */
  readonly flexibleSince: number
  readonly request: WireFields
  readonly response: WireFields
}

export type ApiDefinitions = { readonly [api: string]: ApiDefinition }
