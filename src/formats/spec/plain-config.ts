import type * as z from "zod"

/** For each schema that applies profiles, the schema that it was made from. */
export const plainSchemas = new WeakMap<z.ZodType, z.ZodType>()

/** A schema that applies no profile. Scenarios need it, because an override can still name another profile. */
export const plainConfig = (schema: z.ZodType): z.ZodType => plainSchemas.get(schema) ?? schema
