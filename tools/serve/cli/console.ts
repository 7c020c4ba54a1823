import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"
import { exitInterrupted } from "../../../src/cli/exit.ts"
import type { Io } from "../../../src/cli/io.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import type { ServedCluster, ServedEnsemble } from "../index.ts"
import { formatChanges, formatStatus, statusLines } from "./changes.ts"

/** The status is polled for changes, often enough to look immediate. */
const pollMs = 200

/** Runs typed commands, and shows what changes. The end of standard input does not end it, because a script may give it none. */
export async function runConsole(served: ServedCluster | ServedEnsemble, help: string, io: Io): Promise<number> {
  let shown = statusLines(served.status())
  let hasQuit = false
  void served.stopped.then(() => {
    hasQuit = true
  })
  function showChanges(): number {
    const before = shown
    shown = statusLines(served.status())
    const lines = formatChanges(before, shown)
    for (const line of lines) io.err(line)
    return lines.length
  }
  function runLine(line: string): void {
    const word = line.trim().toLowerCase()
    if (word === "quit" || word === "exit") hasQuit = true
    else if (word === "help" || word === "?") io.err(help)
    else if (word === "status") io.err(formatStatus(served.status()))
    else if (word !== "") {
      served.run(line)
      if (showChanges() === 0) io.err("  ok")
    }
  }
  const input = createInterface({ input: process.stdin }).on("line", (line) => {
    try {
      runLine(line)
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
      io.err(`  ${error.message}`)
    }
  })
  while (!hasQuit && !io.isInterrupted()) {
    await sleep(pollMs)
    showChanges()
  }
  input.close()
  return hasQuit ? 0 : exitInterrupted
}
