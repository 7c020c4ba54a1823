import * as z from "zod"
import { seedRange, strategies } from "../../engine/index.ts"
import { formatKeySchema } from "../stored/formats.ts"
import { acceptanceFields } from "./allowed-losses.ts"
import { reportSchema } from "./report.ts"
import { extendsSchema } from "./resolve-cluster.ts"
import { tracesMaySetSchema } from "./traces-may-set.ts"
import { varySchema } from "./variations.ts"

/** `mixed` is the whole search of `check`. The others make runs of one model. */
export const checkStrategies = ["mixed", ...strategies] as const

/** How a scenario is run, unless the command line changes it. */
export const runSchema = z.strictObject({
  engine: z.enum(["random", "exhaustive"]).optional().meta({ description: "Random runs, or every reachable state." }),
  runs: z.int().min(1).optional().meta({ description: "Random: how many runs to make." }),
  depth: z.int().min(1).optional().meta({ description: "Maximum states on a path, including the initial one." }),
  // Version 0.1.0 read larger seeds too, and used their last 32 bits.
  seed: z
    .int()
    .transform((seed) => seed | 0)
    .optional()
    .meta({
      description: "Random: the same seed gives the same runs.",
      minimum: seedRange.least,
      maximum: seedRange.most,
    }),
  strategy: z.enum(checkStrategies).optional().meta({ description: "Random: how clusters and steps are picked." }),
  maxStates: z.int().min(1).optional().meta({ description: "Exhaustive: maximum number of distinct states." }),
})

/** The keys of a scenario. The system defines the keys under `config`. */
export const scenarioSchema = z.strictObject({
  model: z.string().min(1).meta({ description: "The system: a name that `quorate list` shows." }),
  extends: extendsSchema.optional(),
  about: z.string().min(1).meta({ description: "What the scenario is for, in a sentence." }),
  config: z
    .looseObject({})
    .optional()
    .meta({ description: "The cluster. An omitted setting of Kafka has the default of its release." }),
  otherBudgets: z.int().min(0).max(100).optional().meta({
    description:
      "The budget of every fault and request that `config.budgets` does not name; 0 switches them off. A budget that a later release adds stays at 0.",
  }),
  vary: varySchema.optional(),
  tracesMaySet: tracesMaySetSchema.optional(),
  ...acceptanceFields,
  failOn: z.array(z.string().min(1)).optional().meta({
    description:
      "IDs of known bugs, and keys of `allowedLosses`, that fail a check although a search tolerates them by default. This is for a scenario that exists to show them.",
  }),
  properties: z
    .union([z.literal("all"), z.array(z.string())])
    .optional()
    .meta({
      description: "The properties to check: `all` (the default), or their names. `[all, except NAME]` leaves one out.",
    }),
  report: reportSchema.optional().meta({ description: "A public report that the scenario reproduces." }),
  run: runSchema.optional().meta({ description: "How to run it; options on the command line win." }),
})

/** The format of a scenario file. */
export const scenarioFileSchema = scenarioSchema.extend({ format: formatKeySchema("scenario") })
