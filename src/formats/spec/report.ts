import { z } from "zod"

/** What happened to somebody, and what a check of the scenario must answer. A test compares. */
export const reportSchema = z.strictObject({
  source: z.string().meta({ description: "Where it was reported." }),
  happened: z.string().meta({ description: "What happened, in a sentence or two." }),
  outcomes: z
    .array(
      z.strictObject({
        check: z.string().optional().meta({ description: "Options of `check`, besides those of the scenario." }),
        verdict: z.string().meta({ description: "The verdict of that check." }),
        steps: z.int().optional().meta({ description: "The steps to the violation, or to the goal." }),
        means: z.string().meta({ description: "What the answer tells an operator." }),
      }),
    )
    .min(1)
    .meta({ description: "The right answers." }),
})
