import { z } from "zod"
import { reportSchema } from "../spec/report.ts"

/** The baseline of the traces that this version writes. */
export const newestBaseline = "defaults-2026"

/** What the `config` of a trace can build on. `format-1` is for files from before baselines, and `none` for a user's model. */
export const baselineNames = [newestBaseline, "format-1", "none"] as const

export type BaselineName = (typeof baselineNames)[number]

const choiceSchema = z
  .union([z.looseObject({}), z.array(z.unknown()), z.string(), z.number(), z.boolean(), z.null()])
  .refine(
    (choice) => JSON.stringify(choice).length <= 4000,
    "expected a choice of an action, found something far longer",
  )
  .meta({ description: "The parameters of the action, by name." })

const stepSchema = z.strictObject({
  action: z.string().min(1).max(200).meta({ description: "The name of an action of the model." }),
  choice: choiceSchema,
  changes: z
    .record(z.string(), z.string())
    .optional()
    .meta({ description: "What the step changed, for people; a replay works it out anew." }),
})

const foundSchema = z.strictObject({
  by: z.enum(["random", "exhaustive", "hand"]),
  seed: z.int().optional(),
  path: z.string().optional().meta({ description: "With the seed, leads fast-check to this trace again." }),
  runs: z.int().optional(),
  steps: z.int().optional().meta({ description: "Steps taken by all runs until then." }),
  states: z.int().optional().meta({ description: "Distinct states seen until then." }),
  depth: z.int().optional(),
  shrunkFrom: z.int().optional().meta({ description: "Steps before shrinking." }),
  shortest: z.boolean().optional().meta({ description: "Whether no shorter trace breaks the property." }),
  searchedTo: z
    .int()
    .optional()
    .meta({ description: "Everything with up to so many steps was searched, and does not break the property." }),
  unsettledAfter: z.int().optional().meta({ description: "The healing was cut after this many steps." }),
})

/** A trace as it stands in a file. It replays without its scenario. */
export const traceSchema = z.strictObject({
  property: z.string().min(1).meta({ description: "The name of the promise that the steps break." }),
  says: z.string().optional().meta({ description: "That promise in a sentence." }),
  model: z.string().min(1).meta({ description: "The system: a name that `quorate list` shows." }),
  report: reportSchema.optional().meta({ description: "A public report that the steps reproduce." }),
  scenario: z.string().optional().meta({ description: "Where the configuration came from; not needed to replay." }),
  baseline: z.string().optional().meta({
    description:
      "The frozen values that `config` builds on. Without a baseline, `config` means the same as in a scenario.",
    enum: baselineNames,
  }),
  config: z.looseObject({}).optional().meta({ description: "What differs from the baseline." }),
  found: foundSchema.optional(),
  where: z.looseObject({}).optional().meta({ description: "What breaks the promise: broker, partition, offset, …" }),
  steps: z.array(stepSchema).meta({ description: "What happens, from the initial state on." }),
  healing: z
    .array(stepSchema)
    .optional()
    .meta({ description: "What the system then does by itself, for promises about what comes after healing." }),
  loop: z
    .array(stepSchema)
    .optional()
    .meta({ description: "What goes round for ever after that, where the system never comes to rest." }),
})

/** A trace as data. In the results of `traceOf` and `readTrace`, `config` is complete. */
export type TraceData = z.infer<typeof traceSchema>

/** A step with what it changed, each change as `old → new` under its path. */
export type TraceStep = TraceData["steps"][number]

/** How a trace was found. */
export type Found = z.infer<typeof foundSchema>
