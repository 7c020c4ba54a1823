import { hasTools } from "../../scripts/has-tools.ts"
import { coreCommands, nameCommand } from "../../src/cli/commands.ts"
import type { Io } from "../../src/cli/io.ts"
import { main, type ProgramParts } from "../../src/cli/main.ts"
import * as gate from "../../src/cli/survive/gate.ts"
import * as deployment from "../../src/deployment/index.ts"
import * as incidents from "../../src/incidents/index.ts"

export const commands = hasTools ? (await import("../../tools/commands.ts")).commands : coreCommands

/** The code of every command, so that a test can run one without waiting. */
export const loadedCommands = new Map(
  await Promise.all([...commands].map(async ([name, { load }]) => [name, await load()] as const)),
)

export const runMain = (argv: readonly string[], io: Io, parts: Omit<ProgramParts, "commands" | "run">) =>
  main(argv, io, { commands, incidents, deployment, gate, ...parts, run: loadedCommands.get(nameCommand(argv)) })
