import { QuorateError } from "../../support/errors.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import type { CommandContext } from "../context.ts"
import type { ExitCode } from "../exit.ts"
import type { Io } from "../io.ts"
import { adapterFlags, parseTestArguments, type TestArguments } from "./arguments.ts"
import { testHelp } from "./help.ts"

/** `quorate test URL`: whether a live server responds as Kafka or ZooKeeper does. */
export function test(args: readonly string[], { io, help }: Pick<CommandContext, "io" | "help">): ExitCode {
  const { values, positionals } = parseTestArguments(args)
  if (values.help === true) return help(testHelp)
  if (values.adapter === true) {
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
  return start(positionals[0], values, io).catch(rethrowEscaped)
}

/** An error may quote a file, a server or an adapter. */
function rethrowEscaped(error: unknown): never {
  if (error instanceof Error) error.message = error.message.split("\n").map(escapeControlCharacters).join("\n")
  throw error
}

/** Other commands do not load the wire layer, so it is imported only here. */
async function start(url: string | undefined, values: TestArguments, io: Io): Promise<number> {
  if (values.rules === true) return (await import("../../../tools/test/cli/rules.ts")).listRules(url, values, io)
  if (url === undefined)
    throw new QuorateError("USAGE", "test: expected a URL such as kafka://localhost:9092, found none")
  return (await import("../../../tools/test/cli/run.ts")).runTest(url, values, io)
}
