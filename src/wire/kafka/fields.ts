import type { NumberType } from "../bytes.ts"

export type Fields = { readonly [name: string]: Field<unknown> }

/** A struct as a response has it. */
export type StructOf<Given extends Fields> = { readonly [name in keyof Given]: Given[name]["fallback"] }

export type Type =
  | { readonly kind: NumberType | "bigint" | "bool" | "uuid" | "string" | "bytes" }
  | { readonly kind: "array"; readonly items: Field<unknown> }
  | { readonly kind: "struct"; readonly fields: Fields }

/** A field of a Kafka message: its type, and the versions that have it. */
export class Field<Value> {
  readonly type: Type
  /** The value where a request does not give one, or where the version of a response lacks the field. */
  readonly fallback: Value
  readonly first: number = 0
  readonly last: number = Number.POSITIVE_INFINITY
  readonly isNullable: boolean = false
  /** Optional fields stand at the end of their struct, each with a tag (KIP-482). One that has its fallback is not written. */
  readonly tag: number | undefined

  constructor(type: Type, fallback: Value) {
    this.type = type
    this.fallback = fallback
  }

  isIn(version: number): boolean {
    return this.first <= version && version <= this.last
  }

  since(first: number): Field<Value> {
    return this.#with({ first })
  }

  until(last: number): Field<Value> {
    return this.#with({ last })
  }

  or(fallback: Value): Field<Value> {
    return this.#with({ fallback })
  }

  nullable(): Field<Value | null> {
    return this.#with<Value | null>({ isNullable: true, fallback: null })
  }

  /** For a field that is null only in responses to requests that we do not send. */
  nullAsEmpty(): Field<Value> {
    return this.#with({ isNullable: true })
  }

  tagged(tag: number): Field<Value> {
    return this.#with({ tag })
  }

  #with<Other>(changes: Partial<Field<Other>>): Field<Other> {
    return Object.assign(new Field(this.type, undefined as Other), this, changes)
  }
}

export const int8 = new Field({ kind: "int8" }, 0)
export const int16 = new Field({ kind: "int16" }, 0)
export const uint16 = new Field({ kind: "uint16" }, 0)
export const int32 = new Field({ kind: "int32" }, 0)
export const int64 = new Field({ kind: "int64" }, 0)
export const float64 = new Field({ kind: "float64" }, 0)
/** An `int64` that may use all its bits, as a producer id does. */
export const bigint = new Field({ kind: "bigint" }, -1n)
export const bool = new Field({ kind: "bool" }, false)
export const uuid = new Field({ kind: "uuid" }, "00000000-0000-0000-0000-000000000000")
export const string = new Field({ kind: "string" }, "")
export const bytes = new Field<Buffer>({ kind: "bytes" }, Buffer.alloc(0))

export function struct<Given extends Fields>(fields: Given): Field<StructOf<Given>> {
  const fallbacks = Object.entries(fields).map(([name, { fallback }]) => [name, fallback])
  return new Field({ kind: "struct", fields }, Object.fromEntries(fallbacks))
}

export function array<Item>(items: Field<Item>): Field<readonly Item[]> {
  return new Field<readonly Item[]>({ kind: "array", items }, [])
}

export function structs<Given extends Fields>(fields: Given): Field<readonly StructOf<Given>[]> {
  return array(struct(fields))
}

/** The request and the response of one API. Their fields have Kafka's names. */
export interface Definition {
  readonly key: number
  /** The first and the last version that these fields describe. */
  readonly versions: readonly [first: number, last: number]
  /** From this version on, lengths are short and each struct ends with tagged fields (KIP-482). */
  readonly flexibleSince: number
  readonly request: Fields
  readonly answer: Fields
}

export type Definitions = { readonly [api: string]: Definition }
