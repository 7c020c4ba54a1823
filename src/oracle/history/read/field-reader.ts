// Validates one event, and keeps old histories readable. Operations and fields that the format gained after its first
// release are called "added". An older recorder may have used such a name for something else, so an added name that
// does not fit its schema is left out and reported. Any other mismatch rejects the history.

import type * as z from "zod"
import { parseFields } from "./fields.ts"
import { badHistory, type History } from "./history.ts"
import { type SchemaMismatch, without } from "./mismatch.ts"
import type { UnusedInputCounter } from "./unused.ts"

/** Reads the fields of events, and decides what becomes of those that do not fit. */
export interface FieldReader {
  /** Fails with BAD_HISTORY where the event does not fit. */
  strictly<T>(schema: z.ZodType<T>, data: unknown, number: number): T
  /**
   * Validates like `strictly`, but drops an added field that does not fit, and returns undefined for an added operation
   * `f` that does not fit. `refuse` can throw another error in place of the usual one.
   */
  tolerantly(schema: z.ZodType, data: unknown, number: number, f: string, unit: Unit, refuse?: () => never): unknown
  /**
   * The first line that was left out in whole or in part, or Infinity. It is always Infinity if no added operation fits
   * its schema, because the history is then an older one, in which those names mean something else.
   */
  firstMisfit(): number
}

type Unit = Parameters<UnusedInputCounter["add"]>[1]

/** `respelt` reports misspelt field names in an event, and returns the data to validate (typos.ts). */
export function newFieldReader(
  added: readonly string[],
  history: Pick<History, "name" | "counts">,
  unused: UnusedInputCounter,
  respelt: (data: Readonly<Record<string, unknown>>, f: string, schema: z.ZodType) => unknown,
): FieldReader {
  const addedNames = new Set(added)
  let usesAdded = false
  let firstMisfit = Number.POSITIVE_INFINITY

  function leaveOut(what: string, unit: Unit, number: number, { says }: SchemaMismatch): undefined {
    firstMisfit = Math.min(firstMisfit, number)
    const place = history.counts === "events" ? "Event" : "Line"
    unused.add(what, unit, () => `${place} ${number} does not fit the format: ${says()}.`)
  }

  return {
    firstMisfit: () => (usesAdded ? firstMisfit : Number.POSITIVE_INFINITY),
    strictly(schema, data, number) {
      const parsed = parseFields(schema, data)
      if (parsed.success) return parsed.data
      throw badHistory(history, number, parsed.says())
    },
    tolerantly: function tolerantly(schema, given, number, f, unit, refuse): unknown {
      const data = respelt(given as Record<string, unknown>, f, schema)
      const parsed = parseFields(schema, data)
      usesAdded ||= parsed.success && addedNames.has(f)
      if (parsed.success) return parsed.data
      if (added.includes(f)) return leaveOut(f, unit, number, parsed)
      const name = parsed.path.find((key) => added.includes(key as string)) as string | undefined
      const rest = name === undefined ? data : without(data, name)
      if (rest === data) throw refuse?.() ?? badHistory(history, number, parsed.says())
      leaveOut(`the field ${name} of ${f}`, unit, number, parsed)
      return tolerantly(schema, rest, number, f, unit, refuse)
    },
  }
}
