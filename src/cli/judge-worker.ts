// `judge` needs no model of a server, and loading them takes longer than a short history. So it has a thread of its own.

import { judge } from "./judge/command.ts"
import { compileLate, compileQuickly } from "./process/compiler.ts"
import { work } from "./process/worker-io.ts"
import { runCommand } from "./run-command.ts"

compileQuickly()
compileLate()
await work((argv, io) => runCommand(argv, io, "judge", (help) => judge(argv.slice(1), { io, help })))
// Ends only this thread, which would wait for the compiler first.
process.exit()
