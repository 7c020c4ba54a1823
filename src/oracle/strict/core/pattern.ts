import { isDeepStrictEqual } from "node:util"

/** Stands in a pattern for all values that pass a test. */
export class Matcher<Value> {
  /** Completes "offset …", as "3 or more" does. */
  readonly says: string
  /** The value that the real server gives, or could give. */
  readonly example: Value
  readonly #test: (value: unknown, answer: Fields) => boolean

  /** The test also gets the whole response, for a field that depends on another one. */
  constructor(says: string, example: Value, test: (value: Value, answer: Fields) => boolean) {
    this.says = says
    this.example = example
    this.#test = test as (value: unknown, answer: Fields) => boolean
  }

  allows(value: unknown, answer: Fields): boolean {
    return this.#test(value, answer)
  }
}

export const atLeast = (least: number, example = least): Matcher<number> =>
  new Matcher(`${least} or more`, example, (value) => value >= least)

/** A rejection with whatever error. `example` is the error of the real server. */
export const anyError = (example: string): { readonly error: Matcher<string> } => ({
  error: new Matcher(`${example} (any error will do)`, example, () => true),
})

/** A rejection with one of these errors. */
export const errors = (...names: readonly string[]): readonly { readonly error: string }[] =>
  names.map((error) => ({ error }))

/** The responses with these values in these fields. Without `error` it matches no rejection, so `{}` is any success. */
export type Pattern<Given = Fields> = { readonly [field in keyof Given]?: Given[field] | Matcher<Given[field]> } & {
  readonly error?: string | Matcher<string>
}

export type Fields = { readonly [field: string]: unknown }

export function matches(pattern: Pattern, answer: Fields): boolean {
  if ((pattern.error === undefined) !== (answer.error === undefined)) return false
  return Object.entries(pattern).every(([field, right]) =>
    right instanceof Matcher
      ? answer[field] !== undefined && right.allows(answer[field], answer)
      : isDeepStrictEqual(right, answer[field]),
  )
}

/** One response that matches. */
export function exampleOf(pattern: Pattern): Fields {
  return Object.fromEntries(
    Object.entries(pattern).map(([field, right]) => [field, right instanceof Matcher ? right.example : right]),
  )
}
