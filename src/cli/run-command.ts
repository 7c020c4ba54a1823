import { formatCommandLine } from "../support/command-line.ts"
import { isOutOfMemory, QuorateError, withoutBugPrefix } from "../support/errors.ts"
import type { Command } from "./commands.ts"
import type { CommandContext } from "./context.ts"
import { type ExitCode, errorExitCodes, exitBug } from "./exit.ts"
import { formatHelp } from "./help.ts"
import type { Io } from "./io.ts"
import { memoryRanOut } from "./process/machine-memory.ts"
import { UsageErrorWithHints } from "./usage-hints.ts"

/** The command to whose help an error points. */
type NamedCommand = Pick<Command, "pointsToHelp"> & { readonly name: string }

/** Runs a command, prints its error if it has one, and gives the exit code. Never throws. */
export function runCommand(
  argv: readonly string[],
  io: Io,
  command: NamedCommand | undefined,
  run: (help: CommandContext["help"]) => ExitCode,
): ExitCode {
  const printHelp = (text: string): number => {
    for (const line of formatHelp(io.program, text).split("\n")) io.out(line)
    return 0
  }
  const printError = (error: unknown): number => {
    io.status("")
    const { exitCode, json, besideError, lines } = describeError(error, argv, command, io)
    if (argv.includes("--json")) io.out(JSON.stringify({ error: json, ...besideError }, null, 2))
    for (const line of lines) io.err(line)
    return exitCode
  }
  try {
    const exit = run(printHelp)
    return typeof exit === "number" ? exit : exit.catch(printError)
  } catch (error) {
    return printError(error)
  }
}

/** What is printed of an error. */
interface ErrorReport {
  readonly exitCode: number
  readonly json: { readonly code: string; readonly message: string }
  readonly besideError?: object | undefined
  readonly lines: readonly string[]
}

function describeError(
  error: unknown,
  argv: readonly string[],
  command: NamedCommand | undefined,
  io: Io,
): ErrorReport {
  const message = error instanceof Error ? error.message : String(error)
  const stack =
    io.isVerbose || argv.includes("--verbose") ? [String((error instanceof Error && error.stack) || error)] : []
  if (isOutOfMemory(error)) {
    const fewer = argv.some((word) => word.startsWith("--workers"))
    return {
      exitCode: errorExitCodes.MEMORY,
      json: { code: "MEMORY", message: memoryRanOut },
      lines: [
        memoryRanOut,
        ...(fewer ? ["Each thread needs memory of its own, so fewer --workers need less."] : []),
        ...stack,
      ],
    }
  }
  if (error instanceof QuorateError) {
    const next = suggestNextStep(error, command, io.program)
    const hints = error instanceof UsageErrorWithHints ? error.hints : undefined
    return {
      exitCode: errorExitCodes[error.code],
      json: { code: error.code, message },
      besideError: hints?.json,
      lines: [message, ...(hints?.lines ?? []), ...next, ...stack],
    }
  }
  const lines = [
    `quorate has a bug: ${withoutBugPrefix(message)}`,
    `Please report it with this command line: ${formatCommandLine(io.program, ...argv)}`,
    ...(stack.length > 0
      ? stack
      : ["Run it again with --verbose or QUORATE_DEBUG=1 to see where it happened, and add that to the report."]),
  ]
  return { exitCode: exitBug, json: { code: "BUG", message }, lines }
}

/** What to do after an error; nothing more where the message names a command. */
function suggestNextStep(
  { code, details }: QuorateError,
  command: NamedCommand | undefined,
  program: string,
): readonly string[] {
  if (details?.hasNextStep || code === "UNWRITABLE") return []
  if (command?.pointsToHelp) return [`See ${program} help ${command.name}`]
  switch (code) {
    case "USAGE":
      return [`See ${program} help${command === undefined ? "" : ` ${command.name}`}`]
    case "UNKNOWN_MODEL":
    case "UNKNOWN_SCENARIO":
      return [`To see what exists: ${program} list`]
    case "UNKNOWN_PROPERTY":
      return [`To see what exists: ${program} list MODEL`]
    case "BAD_TRACE":
      return [`Fix it and try again. For the properties, the actions and their fields: ${program} list MODEL`]
    case "TIME":
      return []
    case "BAD_MODEL":
      return [
        "Fix it and try again. For examples, see models.md, properties.md and proposals.md in Quorate's docs/guides",
      ]
    case "UNKNOWN_RULE":
      return [`To see what exists: ${program} rules`]
    default:
      return [`Fix it and try again. For examples: ${program} list`]
  }
}
