import type * as z from "zod"

/**
 * The library exports configuration schemas whose `parse` also applies the named profile. This maps each of them to the
 * model's own schema.
 */
export const plainSchemas = new WeakMap<z.ZodType, z.ZodType>()

/** A schema that applies no profile. Scenarios need it, because an override can still name another profile. */
export const plainConfig = (schema: z.ZodType): z.ZodType => plainSchemas.get(schema) ?? schema
