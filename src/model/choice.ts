import { z } from "zod"

interface More<Value> {
  /** The value of `grain` with which the choice has no effect. A saved search at that level continues whatever the value. */
  readonly idleWith?: string
  /** The value that corrects a defect, and that no release has. A check says when a scenario uses it. */
  readonly unreleased?: Value
}

/** A behaviour that differs between versions, as a named choice. The first value is the current behaviour. */
export const choice = <const V extends readonly [string, ...string[]]>(
  values: V,
  about: string,
  more: More<NoInfer<V[number]>> = {},
) =>
  z
    .enum(values)
    .default(values[0] as z.output<z.ZodEnum<{ [K in V[number]]: K }>>)
    .meta({ description: about, ...more })
