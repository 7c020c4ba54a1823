#!/usr/bin/env node
// The executable of the core alone.
import { coreCommands } from "./commands.ts"
import { startProcess } from "./start-process.ts"

await startProcess(coreCommands, import.meta.url)
