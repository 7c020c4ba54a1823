import { work } from "./process/worker-io.ts"
import { runCommand } from "./run-command.ts"
import { serve } from "./serve/command.ts"

// `serve` needs one model and no engine, so it starts sooner in a thread of its own.
await work((argv, io) => runCommand(argv, io, "serve", (help) => serve(argv.slice(1), { io, help })))
// Ends only this thread, even if standard input is still open.
process.exit()
