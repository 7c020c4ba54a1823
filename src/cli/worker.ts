// The entry of each thread that `bin.ts` starts.
import { coreCommands } from "./commands.ts"
import { runThread } from "./run-thread.ts"

await runThread(coreCommands)
