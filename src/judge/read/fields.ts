import { z } from "zod"
import { check } from "../../spec/check.ts"
import { dotted } from "../../spec/problem.ts"
import { isMap } from "../../trace/text.ts"
import { correctionFor } from "./lenient.ts"

type Parser = (data: unknown) => z.ZodSafeParseResult<unknown>

const parsers = new WeakMap<z.ZodType, Parser>()

/** Checks the fields of an event. The schema is compiled, because it sees millions of events. */
export function parsedFields<T>(schema: z.ZodType<T>, data: unknown): z.ZodSafeParseResult<T> {
  let parser = parsers.get(schema)
  if (parser === undefined) {
    parser = parserOf(schema)
    parsers.set(schema, parser)
  }
  return parser(data) as z.ZodSafeParseResult<T>
}

function parserOf(schema: z.ZodType): Parser {
  const [corrected, compiled] = [correctionFor(schema), z.compile(schema)]
  return (data) => {
    const parsed = compiled.safeParse(corrected(data))
    if (parsed.success || !isMap(data) || data.value !== null) return parsed
    // A request that needs a value sends null, as a tombstone does.
    return compiled.safeParse({ ...(corrected(data) as object), value: null })
  }
}

/** Why data does not fit a schema, in words. `within` names the field that holds the data. */
export function mistakesIn(schema: z.ZodType, data: unknown, ...within: readonly string[]): string {
  const result = check(schema, correctionFor(schema)(data))
  return (result.ok ? [] : result.mistakes)
    .map(({ path, says }) => (within.length + path.length === 0 ? says : `${dotted([...within, ...path])}: ${says}`))
    .join("; ")
}

/** The data without the fields that do not fit, if `isSpare` lets them all go, and the names of these fields. */
export function withoutMisfits(
  data: unknown,
  { issues }: z.ZodError,
  isSpare: (name: PropertyKey) => boolean,
): { readonly data: unknown; readonly names: ReadonlySet<string> } | undefined {
  const paths = issues.map(({ path }) => path.slice(0, path.findIndex(isSpare) + 1))
  if (paths.some(({ length }) => length === 0)) return undefined
  const copy = structuredClone(data)
  for (const path of paths) {
    const holder = path.slice(0, -1).reduce((part, key) => Reflect.get(part as object, key), copy)
    Reflect.deleteProperty(holder as object, path.at(-1) as PropertyKey)
  }
  return { data: copy, names: new Set(paths.map((path) => String(path.at(-1)))) }
}
