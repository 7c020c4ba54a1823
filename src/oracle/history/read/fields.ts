import * as z from "zod"
import { isMap } from "../../../support/text.ts"
import { correctionFor } from "./lenient.ts"
import { type Misfit, misfit } from "./misfit.ts"

type Parsed<T> = { readonly success: true; readonly data: T } | Misfit
type Parser = (data: unknown) => Parsed<unknown>

const parsers = new WeakMap<z.ZodType, Parser>()

/** Checks the fields of an event. The schema is compiled, because it sees millions of events. */
export function parsedFields<T>(schema: z.ZodType<T>, data: unknown): Parsed<T> {
  let parser = parsers.get(schema)
  if (parser === undefined) {
    parser = parserOf(schema)
    parsers.set(schema, parser)
  }
  return parser(data) as Parsed<T>
}

/** A list may have a million wrong items. Zod stops at the first with this option, which its types do not show. */
const firstMistake: object = { abortEarly: true }

function parserOf(schema: z.ZodType): Parser {
  const correct = correctionFor(schema)
  const compiled = z.compile(schema)
  return (given) => {
    let data = correct(given)
    let parsed = compiled.safeParse(data, firstMistake)
    if (!parsed.success && isMap(given) && given.value === null) {
      // A request that needs a value may send null, as a tombstone does.
      data = { ...(data as object), value: null }
      parsed = compiled.safeParse(data, firstMistake)
    }
    return parsed.success ? parsed : misfit(schema, data, parsed.error.issues[0]?.path ?? [])
  }
}
