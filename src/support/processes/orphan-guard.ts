import { spawn } from "node:child_process"

/**
 * The guard's shell script. Each line of input replaces the list of processes. When the input ends, which also happens
 * if Node is killed, it kills them and every process with the marker `$2` in its environment, and removes the folder
 * `$1`. A marked process may fork, so that search repeats.
 */
const script = `
while read -r pids; do running=$pids; done
[ -z "$running" ] || kill -9 $running
[ -z "$2" ] || for round in 1 2 3; do
  marked=$(command -p grep -lsF "$2=" /proc/[0-9]*/environ | command -p cut -d/ -f3)
  [ -n "$marked" ] || break
  kill -9 $marked
done
[ -z "$1" ] || command -p rm -rf "$1"
`

export interface OrphanGuard {
  /** Replaces the list of processes to kill. A negative id names a process group. */
  watch(pids: readonly number[]): void
  /** Kills the listed processes now, and removes the folder. */
  close(): Promise<void>
}

/**
 * Starts a shell that kills child processes and removes their folder when Node ends, even by SIGKILL. It does not run on Windows.
 * On Linux, it also kills each process that has inherited the variable `marker`, whose name must be unique.
 */
export function startOrphanGuard(folder = "", marker = ""): OrphanGuard {
  const shell = spawn("/bin/sh", ["-c", script, "quorate-guard", folder, marker], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  })
  // A minimal container has no shell.
  const exited = new Promise<void>((resolve) => shell.once("exit", () => resolve()).once("error", () => resolve()))
  // A run can go on after somebody has killed its guard.
  shell.stdin.on("error", () => {})
  return {
    watch(pids) {
      shell.stdin.write(`${pids.join(" ")}\n`)
    },
    close() {
      shell.stdin.end()
      return exited
    },
  }
}
