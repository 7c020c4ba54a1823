// The valid options of a check.

import * as z from "zod"
import { skippableRules } from "./rules.ts"
import type { ImplementationOptions } from "./types.ts"

/** The model's logs make a run slower with each write, and shrinking tries pairs of events. */
export const adapterDepthMax = 200

/** The nodes at the start of a run. */
export const nodeCountSchema = z.int().min(1).max(7)

const callback = z.custom((given) => typeof given === "function", "a function")
export const optionsSchema = z
  .strictObject({
    nodes: z.union([nodeCountSchema, z.array(nodeCountSchema).min(1)]),
    minInsyncReplicas: z.int().min(1),
    kafka: z.string(),
    runs: z.int().min(1).max(1_000_000),
    depth: z.int().min(1).max(adapterDepthMax),
    seed: z.int(),
    shrinkRuns: z.int().min(0),
    budget: z.number().positive(),
    shard: z
      .strictObject({ index: z.int().min(1), count: z.int().min(1) })
      .refine(({ index, count }) => index <= count, "expected an index from 1 to count"),
    timeout: z.number().positive().max(86_400),
    save: z.string().min(1),
    replay: z.string().min(1),
    known: z.union([z.string().min(1), z.array(z.string().min(1))]),
    skipRules: z.array(z.enum(skippableRules)),
    shouldStop: callback,
    onProgress: callback,
  } satisfies Record<keyof ImplementationOptions, z.ZodType>)
  .partial()

export const optionNames: readonly string[] = Object.keys(optionsSchema.shape)
