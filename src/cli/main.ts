import { QuorateError } from "../errors.ts"
import { suggestion } from "../spec/nearest.ts"
import { packageRoot } from "../spec/package-root.ts"
import type { System } from "../spec/system.ts"
import { bugs } from "./bugs/command.ts"
import { check } from "./check/command.ts"
import { demo, kip101 } from "./commands/demo.ts"
import { explain } from "./commands/explain.ts"
import { list } from "./commands/list.ts"
import { profiles } from "./commands/profiles.ts"
import { rules } from "./commands/rules.ts"
import { vectors } from "./commands/vectors.ts"
import type { Context, Demonstration } from "./context.ts"
import { helpOf, mainHelp } from "./help.ts"
import type { Io } from "./io.ts"
import { judge } from "./judge/command.ts"
import { knockout } from "./knockout/command.ts"
import { merge } from "./merge/command.ts"
import { quorum } from "./quorum/command.ts"
import { replay } from "./replay/command.ts"
import { runCommand } from "./run-command.ts"
import { survive } from "./survive/command.ts"
import { version } from "./version.ts"

const commands: Readonly<Record<string, (args: readonly string[], context: Context) => number>> = {
  check,
  merge,
  replay,
  judge,
  vectors,
  quorum,
  survive,
  explain,
  rules,
  bugs,
  knockout,
  profiles,
  list,
  demo,
  help,
}

/** The models, files and demo that the program works with; tests use their own. */
export interface Parts {
  readonly systems: readonly System[]
  readonly root?: string
  readonly demonstration?: Demonstration
}

/** Runs one command line, and gives the exit code. Never throws. */
export function main(
  argv: readonly string[],
  io: Io,
  { systems, root = packageRoot, demonstration = kip101 }: Parts,
): number {
  return runCommand(argv, io, (help) => dispatch(argv, { io, systems, root, demonstration, help }))
}

function dispatch(argv: readonly string[], context: Context): number {
  const [first, ...rest] = argv
  if (first === undefined || first === "--help" || first === "-h") return context.help(mainHelp)
  if (first === "--version" || first === "-V") {
    context.io.out(version(context.root))
    return 0
  }
  const command = Object.hasOwn(commands, first) ? commands[first] : undefined
  if (command !== undefined) return command(rest, context)
  const valid = suggestion(first, Object.keys(commands))
  throw new QuorateError("USAGE", `expected a command, found ${first}${valid}`)
}

function help([command]: readonly string[], context: Context): number {
  if (command === undefined) return context.help(mainHelp)
  const text = Object.hasOwn(helpOf, command) ? helpOf[command] : undefined
  if (text !== undefined) return context.help(text)
  const valid = suggestion(command, Object.keys(helpOf))
  throw new QuorateError("USAGE", `help: expected a command, found ${command}${valid}`)
}
