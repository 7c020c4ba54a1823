// `check`, `replay` and `bugs` are the most frequent commands, so they have a thread that loads no others. The other threads of a
// search need the same code, and start here too.

import { workerData } from "node:worker_threads"
import { systems } from "../../properties/systems.ts"
import { packageRoot } from "../support/package-root.ts"
import { startCache } from "../support/start-cache.ts"
import { bugs } from "./bugs/command.ts"
import { check } from "./check/command.ts"
import { kip101 } from "./demo/command.ts"
import { compileQuickly } from "./process/compiler.ts"
import { work } from "./process/worker-io.ts"
import { replay } from "./replay/command.ts"
import { runCommand } from "./run-command.ts"
import { awaitTasks } from "./search-thread.ts"

const commands = { check, replay, bugs } as const

if (workerData) {
  compileQuickly()
  void work((argv, io) => {
    const name = argv[0] as keyof typeof commands
    const parts = { io, systems, root: packageRoot, demonstration: kip101 }
    return runCommand(argv, io, name, (help) => commands[name](argv.slice(1), { ...parts, help }))
  })
} else {
  startCache?.save()
  awaitTasks()
}
