import { setTimeout as sleep } from "node:timers/promises"
import type { Worker } from "node:worker_threads"
import type { Command } from "../commands.ts"
import { stopExitCodes } from "../exit.ts"
import type { StopSignal } from "./stop-signals.ts"

/**
 * Milliseconds in which a stopped command may print its report. Both the clock and the CPU time must exceed them, so
 * that a busy machine does not lose the report.
 */
const grace = 1500

interface StoppingCommand {
  readonly onStop: Command["onStop"]
  readonly isOver: () => boolean
  /** Names a user's function that does not return. Then no report will come. */
  readonly findBlocker: () => string | undefined
  readonly err: (line: string) => void
}

/**
 * After a signal: ends a command that does not end on its own in time. A command that must finish gets all the time it
 * needs, one that reports gets `grace`, and any other is ended at once.
 */
export async function endInTime(
  worker: Worker,
  argv: readonly string[],
  signal: StopSignal,
  { onStop, isOver, findBlocker, err }: StoppingCommand,
): Promise<void> {
  // To cut these short would leave topics or servers behind, or lose a search.
  const mustFinish = onStop === "clean up" || argv.some((word) => /^--(real$|checkpoint)/.test(word))
  const start = performance.now()
  const cpu = process.cpuUsage()
  const isLate = (): boolean => {
    const { user, system } = process.cpuUsage(cpu)
    return (
      Math.min(performance.now() - start, (user + system) / 1000) > grace ||
      (performance.now() - start > grace && findBlocker() !== undefined)
    )
  }
  while (!isOver() && (mustFinish || (onStop === "report" && !isLate()))) await sleep(25)
  if (isOver()) return void worker.terminate()
  const blocker = findBlocker()
  if (blocker !== undefined) err(blocker)
  // The supervisor's listener would report the end of the thread as a command without a result.
  worker.removeAllListeners("exit")
  if ((await Promise.race([worker.terminate(), sleep(300, "blocked")])) !== "blocked")
    process.exit(stopExitCodes[signal])
  // A thread that waits for a pipe would keep Node from exiting. In a shell, the signal itself gives the same exit code.
  process.removeAllListeners(signal)
  process.kill(process.pid, signal)
}
