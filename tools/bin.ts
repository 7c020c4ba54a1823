#!/usr/bin/env node
// The executable `quorate`.
import { startProcess } from "../src/cli/start-process.ts"
import { commands } from "./commands.ts"

await startProcess(commands, import.meta.url)
