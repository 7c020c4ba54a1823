import { QuorateError } from "../../support/errors.ts"
import type { Context } from "../context.ts"
import type { Exit } from "../exit.ts"
import { parse } from "../input/arguments.ts"
import { clusterFlags } from "../serve/options.ts"
import { chaosHelp } from "./help.ts"

const [text, texts] = [{ type: "string" }, { type: "string", multiple: true }] as const

const chaosArguments = (args: readonly string[]) =>
  parse("chaos", args, {
    ...clusterFlags,
    ...{ input: texts, output: texts, records: text, promise: texts, fault: texts },
    ...{ runs: text, budget: text, seed: text, parallel: text, slow: text, outage: text, patience: text },
    ...{ save: text, replay: text, html: text, junit: text },
  })

export type ChaosValues = ReturnType<typeof chaosArguments>["values"]

/** `quorate chaos -- COMMAND`: whether an application keeps its promises under faults. */
export function chaos(args: readonly string[], { io, help }: Pick<Context, "io" | "help">): Exit {
  const { values, positionals } = chaosArguments(args)
  if (values.help === true) return help(chaosHelp)
  if (positionals.length === 0 || args.at(-positionals.length - 1) !== "--")
    throw new QuorateError(
      "USAGE",
      "chaos: expected the options, then --, and then the command of the application, such as -- node app.js",
    )
  return import("./run.ts").then(({ runChaos }) => runChaos(positionals, values, io))
}
