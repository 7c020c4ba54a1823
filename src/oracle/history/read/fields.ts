// Validates the fields of an event with a Zod schema, after lenient.ts has corrected common differences between
// recorders.

import * as z from "zod"
import { isRecord } from "../../../support/collections.ts"
import { createCoercion } from "./lenient.ts"
import { newMismatch, type SchemaMismatch } from "./mismatch.ts"

type Parsed<T> = { readonly success: true; readonly data: T } | SchemaMismatch
type Parser = (data: unknown) => Parsed<unknown>

const parsers = new WeakMap<z.ZodType, Parser>()

/** Checks the fields of an event. The schema is compiled, because it sees millions of events. */
export function parseFields<T>(schema: z.ZodType<T>, data: unknown): Parsed<T> {
  let parser = parsers.get(schema)
  if (parser === undefined) {
    parser = createParser(schema)
    parsers.set(schema, parser)
  }
  return parser(data) as Parsed<T>
}

/** A list may have a million wrong items. Zod stops at the first with this option, which its types do not show. */
const stopAtFirstError: object = { abortEarly: true }

function createParser(schema: z.ZodType): Parser {
  const coerce = createCoercion(schema)
  const compiled = z.compile(schema)
  return (given) => {
    let data = coerce(given)
    let parsed = compiled.safeParse(data, stopAtFirstError)
    if (!parsed.success && isRecord(given) && given.value === null) {
      // The correction has dropped `null` as not recorded. But a request that needs a value may send null, as a tombstone
      // does.
      data = { ...(data as object), value: null }
      parsed = compiled.safeParse(data, stopAtFirstError)
    }
    return parsed.success ? parsed : newMismatch(schema, data, parsed.error.issues[0]?.path ?? [])
  }
}
