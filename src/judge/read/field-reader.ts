import type { z } from "zod"
import { mistakesIn, parsedFields, withoutMisfits } from "./fields.ts"
import { badHistory, type History } from "./history.ts"
import type { Unused } from "./unused.ts"

type Unit = Parameters<Unused["add"]>[1]

/** Reads the fields of events, and decides what becomes of those that do not fit. */
export interface FieldReader {
  /** Fails with BAD_HISTORY where the event does not fit. */
  strictly<T>(schema: z.ZodType<T>, data: unknown, number: number): T
  /** Drops an added field that does not fit. Returns nothing if the event still does not fit. */
  ifReadable(schema: z.ZodType, data: unknown, number: number, f: string, unit: Unit): unknown
  /** The same, but only an added operation `f` may be left out. Others fail with BAD_HISTORY. */
  tolerantly(schema: z.ZodType, data: unknown, number: number, f: string, unit: Unit): unknown
}

export function newFieldReader(
  added: readonly string[],
  history: Pick<History, "name" | "counts">,
  unused: Unused,
): FieldReader {
  const misfit = (schema: z.ZodType, data: unknown, number: number) => (): string =>
    `${history.counts === "events" ? "Event" : "Line"} ${number} does not fit the format: ${mistakesIn(schema, data)}.`

  function strictly<T>(schema: z.ZodType<T>, data: unknown, number: number): T {
    const parsed = parsedFields(schema, data)
    if (parsed.success) return parsed.data
    throw badHistory(history, number, mistakesIn(schema, data))
  }

  function ifReadable(schema: z.ZodType, data: unknown, number: number, f: string, unit: Unit): unknown {
    const parsed = parsedFields(schema, data)
    if (parsed.success) return parsed.data
    if (added.includes(f)) return unused.add(f, unit, misfit(schema, data, number))
    const rest = withoutMisfits(data, parsed.error, (name) => added.includes(name as string))
    const again = rest && parsedFields(schema, rest.data)
    if (rest === undefined || !again?.success) return undefined
    for (const name of rest.names) unused.add(`the field ${name} of ${f}`, unit, misfit(schema, data, number))
    return again.data
  }

  return {
    strictly,
    ifReadable,
    tolerantly: (schema, data, number, f, unit) =>
      ifReadable(schema, data, number, f, unit) ?? (added.includes(f) ? undefined : strictly(schema, data, number)),
  }
}
