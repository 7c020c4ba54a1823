import { z } from "zod"

/** A name or a number, which are the same here: process 1 is process "1". */
export const label = z.union([z.string(), z.int()]).transform(String)

/** An offset, a version or another count. */
export const count = z.int().min(0)

/** Data as clients wrote it. Text stays as it is, and other JSON data is compared by its JSON text. */
export const value = z.json().transform((data) => (typeof data === "string" ? data : JSON.stringify(data)))

const forPeople = z.unknown().optional().meta({ description: "For people. Only the order of the lines counts." })

/** What every event has. The order of the lines counts, so `index` and `time` are only for people. */
export const common = z.looseObject({
  type: z.string(),
  f: z.string().optional().meta({ description: "The operation. An answer may leave it out." }),
  index: forPeople,
  time: forPeople,
  process: label.meta({ description: "The client." }),
  op: label.optional().meta({ description: "Ties an answer to its request, where a client has several open." }),
  error: z.string().optional().meta({ description: "The error of an answer, with the system's own name." }),
})

/** The fields of each operation: those of the request, and those of its answer. An answer may lack any of them. */
export type Operations = Readonly<Record<string, { readonly request: z.ZodType; readonly answer: z.ZodType }>>
