import * as z from "zod"

/** A reported incident, and the results that checking its scenario must give. */
export const reportSchema = z.strictObject({
  source: z.string().meta({ description: "Where it was reported." }),
  happened: z.string().meta({ description: "What happened, in a sentence or two." }),
  outcomes: z
    .array(
      z.strictObject({
        check: z.string().optional().meta({ description: "Options of `check`, besides those of the scenario." }),
        verdict: z.string().meta({ description: "The verdict of that check." }),
        steps: z.int().optional().meta({ description: "The steps to the violation, or to the goal." }),
        means: z.string().meta({ description: "What the result means for an operator." }),
      }),
    )
    .min(1)
    .meta({ description: "The expected results." }),
})
