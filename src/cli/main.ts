import type { System } from "../formats/spec/system.ts"
import { QuorateError } from "../support/errors.ts"
import { formatSuggestion } from "../support/nearest.ts"
import { packageRoot } from "../support/package-root.ts"
import { version } from "../support/version.ts"
import { bugs } from "./bugs/command.ts"
import { bugsHelp } from "./bugs/help.ts"
import { chaos } from "./chaos/command.ts"
import { chaosHelp } from "./chaos/help.ts"
import { check } from "./check/command.ts"
import { checkHelp } from "./check/help.ts"
import type { CommandContext, Demonstration } from "./context.ts"
import { demo, kip101 } from "./demo/command.ts"
import { demoHelp } from "./demo/help.ts"
import type { ExitCode } from "./exit.ts"
import { mainHelp } from "./help.ts"
import type { Io } from "./io.ts"
import { judge } from "./judge/command.ts"
import { judgeHelp } from "./judge/help.ts"
import { knockout } from "./knockout/command.ts"
import { knockoutHelp } from "./knockout/help.ts"
import { list } from "./list/command.ts"
import { listHelp } from "./list/help.ts"
import { merge } from "./merge/command.ts"
import { mergeHelp } from "./merge/help.ts"
import { quorum } from "./quorum/command.ts"
import { quorumHelp } from "./quorum/help.ts"
import { explain, explainHelp } from "./reference/explain.ts"
import { profiles, profilesHelp } from "./reference/profiles.ts"
import { rules, rulesHelp } from "./reference/rules.ts"
import { vectors, vectorsHelp } from "./reference/vectors.ts"
import { replay } from "./replay/command.ts"
import { replayHelp } from "./replay/help.ts"
import { runCommand } from "./run-command.ts"
import { serve } from "./serve/command.ts"
import { serveHelp } from "./serve/help.ts"
import { survive } from "./survive/command.ts"
import { surviveHelp } from "./survive/help.ts"
import { test } from "./test/command.ts"
import { testHelp } from "./test/help.ts"

interface Command {
  readonly run: (args: readonly string[], context: CommandContext) => ExitCode
  readonly help: string
}

/** Every command except `help`. */
export const commands: ReadonlyMap<string, Command> = new Map([
  ["check", { run: check, help: checkHelp }],
  ["merge", { run: merge, help: mergeHelp }],
  ["replay", { run: replay, help: replayHelp }],
  ["test", { run: test, help: testHelp }],
  ["serve", { run: serve, help: serveHelp }],
  ["chaos", { run: chaos, help: chaosHelp }],
  ["judge", { run: judge, help: judgeHelp }],
  ["vectors", { run: vectors, help: vectorsHelp }],
  ["quorum", { run: quorum, help: quorumHelp }],
  ["survive", { run: survive, help: surviveHelp }],
  ["explain", { run: explain, help: explainHelp }],
  ["rules", { run: rules, help: rulesHelp }],
  ["bugs", { run: bugs, help: bugsHelp }],
  ["knockout", { run: knockout, help: knockoutHelp }],
  ["profiles", { run: profiles, help: profilesHelp }],
  ["list", { run: list, help: listHelp }],
  ["demo", { run: demo, help: demoHelp }],
])

/** The models, files and demo that the program works with; tests use their own. */
export interface ProgramParts {
  readonly systems: readonly System[]
  readonly root?: string
  readonly demonstration?: Demonstration
}

/** Runs one command line, and gives the exit code. Never throws. */
export function main(
  argv: readonly string[],
  io: Io,
  { systems, root = packageRoot, demonstration = kip101 }: ProgramParts,
): ExitCode {
  const [name = ""] = argv
  return runCommand(argv, io, commands.has(name) ? name : undefined, (help) =>
    dispatch(argv, { io, systems, root, demonstration, help }),
  )
}

function dispatch(argv: readonly string[], context: CommandContext): ExitCode {
  const [first, ...rest] = argv
  if (first === undefined || first === "--help" || first === "-h") return context.help(mainHelp)
  if (first === "--version" || first === "-V") {
    context.io.out(version(context.root))
    return 0
  }
  const run = first === "help" ? help : commands.get(first)?.run
  if (run !== undefined) return run(rest, context)
  const valid = formatSuggestion(first, [...commands.keys(), "help"])
  throw new QuorateError("USAGE", `expected a command, found ${first}${valid}`)
}

function help([command]: readonly string[], context: CommandContext): number {
  if (command === undefined) return context.help(mainHelp)
  const text = commands.get(command)?.help
  if (text !== undefined) return context.help(text)
  const valid = formatSuggestion(command, commands.keys())
  throw new QuorateError("USAGE", `help: expected a command, found ${command}${valid}`)
}
