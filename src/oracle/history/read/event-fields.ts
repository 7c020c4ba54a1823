// The schemas of the fields that the events of all systems share. Each system builds its own events from them.

import * as z from "zod"

/** A name or a number, which are the same here: process 1 is process "1". */
export const label = z.union([z.string(), z.int()]).transform(String)

/** An offset, a version or another count. */
export const count = z.int().min(0)

/** A number of 64 bits, such as the id of a producer, as text. JavaScript would round it. */
export const longId = z
  .union([z.int(), z.string().regex(/^-?\d{1,20}$/, "expected a whole number")])
  .transform((given) => String(typeof given === "string" ? BigInt(given) : given))

/**
 * Data as clients wrote it. Text stays as it is, and other JSON data is compared by its JSON text. Where a value is required,
 * `null` is one, as in a tombstone.
 */
export const value = z
  .unknown()
  .refine((data) => data !== undefined, "expected a value, and it is missing")
  .transform((data) => (typeof data === "string" ? data : JSON.stringify(data)))

const forPeople = z.unknown().optional().meta({ description: "Informational. Only the order of the lines counts." })

/** What every event has. The order of the lines counts, so `index` and `time` are only for people. */
export const common = z.looseObject({
  type: z.string(),
  f: z.string().optional().meta({ description: "The operation. A response may leave it out." }),
  index: forPeople,
  time: forPeople,
  process: label.meta({ description: "The client." }),
  op: label.optional().meta({ description: "Matches a response to its request, if a client has several in flight." }),
  error: z.string().optional().meta({ description: "The error in a response, as the system names it." }),
})

/** The fields of each operation: those of the request, and those of its response. A response may lack any of them. */
export type OperationSchemas = Readonly<Record<string, { readonly request: z.ZodType; readonly answer: z.ZodType }>>
