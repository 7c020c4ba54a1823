import * as z from "zod"

const release = z
  .string()
  .regex(/^[a-z]+-\d+(\.\d+)+$/, "a release such as kafka-4.4.0")
  .meta({ description: "The release that the servers ran." })

const reason = (description: string) => z.string().min(1).meta({ description })

/** What real servers did with a bug of a current release. */
export const onRealServersSchema = z
  .discriminatedUnion("is", [
    z.strictObject({
      is: z.literal("reproduced"),
      release,
      by: z.string().min(1).meta({ description: "The command that reproduces it." }),
    }),
    z.strictObject({
      is: z.literal("refused"),
      release,
      because: reason("The step at which the servers differed from the trace, and how."),
    }),
    z.strictObject({
      is: z.literal("cannot be staged"),
      because: reason("The reason that `quorate replay ID --real` gives."),
    }),
  ])
  .meta({ description: "For a bug in a current release: the result of running its trace on real servers." })

export type RealServerResult = z.infer<typeof onRealServersSchema>

/** One or two sentences for people. */
export function formatRealServerResult(real: RealServerResult): string {
  switch (real.is) {
    case "reproduced":
      return `Reproduced on real servers of ${real.release}, by \`${real.by}\`.`
    case "refused":
      return `Real servers of ${real.release} did not follow its trace. ${real.because}`
    case "cannot be staged":
      return `Its trace cannot run on real servers. ${real.because}`
  }
}
