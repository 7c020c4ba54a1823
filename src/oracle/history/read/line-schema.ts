import * as z from "zod"
import { common } from "./event-fields.ts"
import type { EventSchemas } from "./event-reader.ts"
import { headerSchema } from "./history.ts"

/** The part of a judged system that says how its histories are written. */
interface RecordedSystem extends EventSchemas {
  readonly name: string
  readonly settings: z.ZodType
}

/** Any line of a history of these systems. It is for the JSON Schema: a reader knows more, such as the request of a response. */
export function lineSchema(systems: readonly RecordedSystem[]): z.ZodType {
  const operations = systems.flatMap((system) => Object.entries(system.operations))
  return z.union([
    ...systems.map(({ name, settings }) =>
      headerSchema.extend({ system: z.literal(name), config: settings.optional() }),
    ),
    ...operations.map(([f, { request }]) =>
      z.intersection(z.looseObject({ type: z.literal("invoke"), f: z.literal(f) }), request),
    ),
    ...operations.map(([f, { answer }]) =>
      z.intersection(z.looseObject({ type: z.enum(["ok", "fail", "info"]), f: z.literal(f).optional() }), answer),
    ),
    ...systems.flatMap(({ notices }) =>
      Object.entries(notices).map(([f, notice]) =>
        z.intersection(z.looseObject({ type: z.literal("event"), f: z.literal(f) }), notice),
      ),
    ),
    common.partial().extend({ type: z.literal("note") }),
  ])
}
