// `judge` needs no model of a server, and loading them takes longer than a short history. So it has a thread of its own.
import { compileLate, compileQuickly } from "./compiler.ts"
import { judge } from "./judge/command.ts"
import { runCommand } from "./run-command.ts"
import { work } from "./worker-io.ts"

compileQuickly()
compileLate()
work((argv, io) => runCommand(argv, io, (help) => judge(argv.slice(1), { io, help })))
// Ends only this thread, which would wait for the compiler first.
process.exit()
