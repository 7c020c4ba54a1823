// Patterns for the responses that a rule allows. `{ offset: 3 }` requires that value, `{ offset: atLeast(3) }` uses a
// matcher, and `{ error: "NOT_COORDINATOR" }` requires that error. Fields that a pattern omits may have any value.

import { isDeepStrictEqual } from "node:util"

/** Stands in a pattern for all values that pass a test. */
export class FieldMatcher<Value> {
  /** Completes "offset …", as "3 or more" does. */
  readonly says: string
  /** The value that the real server gives, or could give. */
  readonly example: Value
  readonly #test: (value: unknown, response: ExchangeFields) => boolean

  /** The test also gets the whole response, for a field that depends on another one. */
  constructor(says: string, example: Value, test: (value: Value, response: ExchangeFields) => boolean) {
    this.says = says
    this.example = example
    this.#test = test as (value: unknown, response: ExchangeFields) => boolean
  }

  allows(value: unknown, response: ExchangeFields): boolean {
    return this.#test(value, response)
  }
}

export const atLeast = (least: number, example = least): FieldMatcher<number> =>
  new FieldMatcher(`${least} or more`, example, (value) => value >= least)

/** A rejection with whatever error. `example` is the error of the real server. */
export const anyError = (example: string): { readonly error: FieldMatcher<string> } => ({
  error: new FieldMatcher(`${example} (any error will do)`, example, () => true),
})

/** A rejection with one of these errors. */
export const errors = (...names: readonly string[]): readonly { readonly error: string }[] =>
  names.map((error) => ({ error }))

/** The responses with these values in these fields. Without `error` it matches no rejection, so `{}` is any success. */
export type ResponsePattern<Given = ExchangeFields> = {
  readonly [field in keyof Given]?: Given[field] | FieldMatcher<Given[field]>
} & {
  readonly error?: string | FieldMatcher<string>
}

export type ExchangeFields = { readonly [field: string]: unknown }

export function matches(pattern: ResponsePattern, response: ExchangeFields): boolean {
  if ((pattern.error === undefined) !== (response.error === undefined)) return false
  return Object.entries(pattern).every(([field, right]) =>
    right instanceof FieldMatcher
      ? response[field] !== undefined && right.allows(response[field], response)
      : isDeepStrictEqual(right, response[field]),
  )
}

/** One response that matches. */
export function createExample(pattern: ResponsePattern): ExchangeFields {
  return Object.fromEntries(
    Object.entries(pattern).map(([field, right]) => [field, right instanceof FieldMatcher ? right.example : right]),
  )
}
