// `test` needs no model of a cluster, and loading them takes longer than a short test. So it has a thread of its own.

import { work } from "./process/worker-io.ts"
import { runCommand } from "./run-command.ts"
import { test } from "./test/command.ts"

await work((argv, io) => runCommand(argv, io, "test", (help) => test(argv.slice(1), { io, help })))
// Ends only this thread, even if a server keeps a connection open.
process.exit()
