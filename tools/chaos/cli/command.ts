import type { CommandContext } from "../../../src/cli/context.ts"
import type { ExitCode } from "../../../src/cli/exit.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { parseChaosArguments } from "./flags.ts"
import { chaosHelp } from "./help.ts"

/** `quorate chaos -- COMMAND`: checks an application's properties under random faults. */
export function chaos(args: readonly string[], { io, help }: Pick<CommandContext, "io" | "help">): ExitCode {
  const { values, positionals } = parseChaosArguments(args)
  if (values.help === true) return help(chaosHelp)
  if (positionals.length === 0 ? !values.config : args.at(-positionals.length - 1) !== "--")
    throw new QuorateError(
      "USAGE",
      "chaos: expected the options, then --, and then your application's command, such as -- node app.js. Or name a file that has them with --config",
    )
  return import("./run.ts").then(({ runChaos }) => runChaos(positionals, values, io))
}
