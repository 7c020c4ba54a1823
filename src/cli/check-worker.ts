// `check`, `replay` and `bugs` are the most frequent commands, so they have a thread that loads no others. The other threads of a
// search need the same code, and start here too.

import { workerData } from "node:worker_threads"
import { systems } from "../../properties/systems.ts"
import { packageRoot } from "../support/package-root.ts"
import { enableParseCache } from "../support/yaml/document.ts"
import { bugs } from "./bugs/command.ts"
import { check } from "./check/command.ts"
import { kip101 } from "./demo/command.ts"
import { compileLate, compileQuickly } from "./process/compiler.ts"
import { work } from "./process/worker-io.ts"
import { replay } from "./replay/command.ts"
import { runCommand } from "./run-command.ts"
import { awaitTasks } from "./search-thread.ts"

const commands = { check, replay, bugs } as const

if (!process.env.NODE_DISABLE_COMPILE_CACHE) enableParseCache()

if (workerData) {
  compileQuickly()
  await work((argv, io) => {
    const name = argv[0] as keyof typeof commands
    if (name !== "check") compileLate()
    const parts = { io, systems, root: packageRoot, demonstration: kip101 }
    return runCommand(argv, io, name, (help) => commands[name](argv.slice(1), { ...parts, help }))
  })
} else {
  awaitTasks()
}
