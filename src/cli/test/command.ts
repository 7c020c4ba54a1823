import { QuorateError } from "../../support/errors.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import type { CommandContext } from "../context.ts"
import type { ExitCode } from "../exit.ts"
import type { Io } from "../io.ts"
import { adapterFlags, parseTestArguments, type TestArguments } from "./arguments.ts"
import { testHelp } from "./help.ts"

/** The tool behind `quorate test URL`. */
export type TestServer = (url: string | undefined, values: TestArguments, io: Io) => Promise<number>

/** `quorate test --adapter`: whether the user's system keeps the rules of replication. */
export function test(
  args: readonly string[],
  { io, help }: Pick<CommandContext, "io" | "help">,
  testServer?: TestServer,
): ExitCode {
  const { values, positionals } = parseTestArguments(args)
  if (values.help === true) return help(testHelp)
  if (values.adapter === true || testServer === undefined) {
    // The command must be all that follows `--`, so that word must stand right before the positional arguments.
    if (positionals.length === 0 || args.at(-positionals.length - 1) !== "--")
      throw new QuorateError(
        "USAGE",
        "test --adapter: expected -- and a command, as in: test --adapter -- ./my-adapter",
      )
    return import("./adapter.ts")
      .then(({ runAdapterTest }) => runAdapterTest(positionals, values, io))
      .catch(rethrowEscaped)
  }
  const misplaced = Object.keys(values).find((name) => name in adapterFlags)
  if (misplaced !== undefined) throw new QuorateError("USAGE", `test: --${misplaced} needs --adapter`)
  if (positionals.length > 1)
    throw new QuorateError(
      "USAGE",
      `test: expected one URL, found ${positionals.length} words. For a cluster, write kafka://HOST:PORT,HOST:PORT`,
    )
  return testServer(positionals[0], values, io).catch(rethrowEscaped)
}

/** An error may quote a file, a server or an adapter. */
function rethrowEscaped(error: unknown): never {
  if (error instanceof Error) error.message = error.message.split("\n").map(escapeControlCharacters).join("\n")
  throw error
}
