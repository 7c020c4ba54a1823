// The entry of each thread that `bin.ts` starts.
import { runThread } from "../src/cli/run-thread.ts"
import { commands } from "./commands.ts"

await runThread(commands)
