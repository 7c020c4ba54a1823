/**
 * Starts a command so that it can be stopped together with everything that it has started. Three mechanisms work
 * together: signals go to the command's process group, a `DescendantTracker` finds daemons that have left the group,
 * and an orphan guard kills them all if Node itself dies.
 *
 * When the command exits, its remaining processes are killed. After a SIGTERM they first get the time to finish their
 * shutdown.
 */
import type { Readable, Writable } from "node:stream"
import { setTimeout as sleep } from "node:timers/promises"
// On Windows, Node cannot start a `.cmd` file such as npm directly. cross-spawn runs it through cmd.exe, with quoted arguments.
import { spawn, spawnSync } from "cross-spawn"
import { DescendantTracker, hasProcessTable, listNewerProcesses } from "./descendants.ts"
import { startOrphanGuard } from "./orphan-guard.ts"

export const hasGroups = process.platform !== "win32"
/** How long output is read after a kill. A process that has left the group could keep the pipes open forever. */
const drainMs = 5000
/** How often a graceful shutdown is checked once its wrapper has ended. */
const shutdownPollMs = 50
/** Output without line breaks must not fill the memory. */
const lineLengthDefault = 2 ** 22
// biome-ignore lint/suspicious/noControlCharactersInRegex: a colour begins with ESC, and other control characters may be data
const colours = /\u001b\[[\d;]*m/g

interface GroupOptions {
  readonly env: NodeJS.ProcessEnv
  /** For the command of an option such as `--before-run`. Its daemons keep running after it. */
  readonly shell?: boolean
  /** A line on stdout is cut soon after so many characters. */
  readonly lineLengthMax?: number
  onOut(line: string): void
  onErr(line: string): void
}

/** A process with all its children. */
export interface ProcessGroup {
  /** Resolves with the signal or the exit code, or with undefined after exit code 0. Rejects if the program cannot start. */
  readonly ended: Promise<string | undefined>
  readonly stdin: Writable
  signal(name: NodeJS.Signals): void
  kill(): void
}

function eachLine(stream: Readable, take: (line: string) => void, lineLengthMax = lineLengthDefault): void {
  let rest = ""
  const give = (line: string): void => take(line.replace(colours, "").replace(/\r$/, ""))
  stream
    .setEncoding("utf8")
    .on("data", (chunk: string) => {
      const [first, ...more] = chunk.split("\n")
      const lines = [rest.length < lineLengthMax ? rest + first : rest, ...more]
      rest = lines.pop() ?? ""
      lines.forEach(give)
    })
    .on("end", () => rest && give(rest))
}

/** Whether a process of the group still runs. */
function isGroupRunning(group: number): boolean {
  try {
    process.kill(-group, 0)
  } catch {
    return false
  }
  return !hasProcessTable || listNewerProcesses().some((one) => one.group === group)
}

/** Starts a command in a process group of its own. Signals go to the whole group, and to the daemons that have left it. */
export function startGroup(
  [program = "", ...args]: readonly string[],
  { env, shell = false, lineLengthMax, onOut, onErr }: GroupOptions,
): ProcessGroup {
  const descendants = shell ? undefined : new DescendantTracker()
  const child = spawn(program, args, {
    env: { ...env, ...descendants?.env },
    shell,
    detached: hasGroups,
    windowsHide: true,
    stdio: "pipe",
  })
  if (child.pid) descendants?.adopt(child.pid)
  // The guard has no folder to remove. It watches the negative id, which names the whole process group.
  const guard = hasGroups && child.pid ? startOrphanGuard("", descendants?.marker) : undefined
  if (child.pid) guard?.watch([-child.pid])
  /** Everything has ended, so no more signals are sent. */
  let isOver = false
  /** A SIGTERM has begun a graceful shutdown, and no `kill` has cut it short. */
  let isStopping = false
  let isGroupGone = false
  function signalGroup(name: NodeJS.Signals): void {
    if (!child.pid || isGroupGone) return
    try {
      if (hasGroups) process.kill(-child.pid, name)
      // Windows has neither process groups nor signals, and killing cmd.exe alone would leave the application running.
      else if (child.exitCode === null)
        spawnSync("taskkill", ["/pid", `${child.pid}`, "/t", "/f"], { windowsHide: true })
    } catch {
      // The group has ended already.
    }
  }
  function signal(name: NodeJS.Signals): void {
    if (isOver) return
    if (name === "SIGTERM") {
      isStopping = true
      // The application may stop its daemons itself, so they are only noted while their parents live.
      descendants?.find()
    }
    signalGroup(name)
    if (name !== "SIGTERM") descendants?.signal(name)
  }
  function kill(): void {
    isStopping = false
    if (isOver) return
    // Stopped processes do no more work, and still show who their children are.
    if (hasProcessTable) signalGroup("SIGSTOP")
    descendants?.kill()
    signalGroup("SIGKILL")
    setTimeout(() => {
      child.stdout.destroy()
      child.stderr.destroy()
    }, drainMs).unref()
  }
  // A service may end when its input does. A shell command must not wait for input.
  if (shell) child.stdin.on("error", () => {}).end()
  eachLine(child.stdout, onOut, lineLengthMax)
  eachLine(child.stderr, onErr)
  /** A wrapper such as npm may end before the application has finished its shutdown. */
  async function endRemainingProcesses(): Promise<void> {
    while (isStopping && hasGroups && child.pid && isGroupRunning(child.pid)) await sleep(shutdownPollMs)
    signalGroup("SIGKILL")
    // From here on, the system may reuse the id of the group.
    isGroupGone = true
    guard?.watch([])
    if (isStopping) descendants?.signal("SIGTERM")
    while (isStopping && descendants?.find().length) await sleep(shutdownPollMs)
    kill()
    void guard?.close()
    isOver = true
  }
  const exited = new Promise((resolve) => child.on("exit", resolve)).then(endRemainingProcesses)
  const ended = new Promise<string | undefined>((resolve, reject) => {
    child.on("error", reject).on("close", async (code, name) => {
      await exited
      resolve(code === 0 ? undefined : (name ?? `exit code ${code}`))
    })
  })
  return { ended, stdin: child.stdin, signal, kill }
}
