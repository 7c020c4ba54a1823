import { spawnSync } from "node:child_process"
import { isatty } from "node:tty"
import type { Worker } from "node:worker_threads"

/** The shell would stop a job in the background as soon as it read from the terminal. */
function isInBackground(): boolean {
  if (!isatty(0) || process.platform === "win32") return false
  const { status, stdout } = spawnSync("ps", ["-o", "stat=", "-p", `${process.pid}`], { encoding: "utf8" })
  // `ps` marks a process in the foreground with a plus sign.
  return status === 0 && !stdout.includes("+")
}

/** Hands standard input to a thread, until that ends. */
export function forwardInput(worker: Worker): void {
  if (worker.stdin === null || isInBackground()) return
  process.stdin.on("error", () => {}).pipe(worker.stdin)
  worker.on("exit", () => process.stdin.destroy())
}
