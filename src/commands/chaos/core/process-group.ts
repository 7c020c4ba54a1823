import type { spawn as nodeSpawn } from "node:child_process"
import { readdirSync, readFileSync } from "node:fs"
import type { Readable } from "node:stream"
import { setTimeout as sleep } from "node:timers/promises"
import crossSpawn from "cross-spawn"
import { startOrphanGuard } from "../../../wire/orphan-guard.ts"

/** On Windows, Node cannot start a `.cmd` file such as npm directly. cross-spawn runs it through cmd.exe, with quoted arguments. */
const spawn = crossSpawn as typeof nodeSpawn
export const hasGroups = process.platform !== "win32"
/** How long output is read after a kill. A process that has left the group could keep the pipes open forever. */
const drainMs = 5000
/** How often a graceful shutdown is checked once its wrapper has ended. */
const shutdownPollMs = 50
/** Output without line breaks must not fill the memory. */
const lineLengthMax = 2 ** 22
const colours = /\p{Cc}\[[\d;]*m/gu

interface GroupOptions {
  readonly env: NodeJS.ProcessEnv
  readonly shell?: boolean
  onOut(line: string): void
  onErr(line: string): void
}

/** A process with all its children. */
export interface ProcessGroup {
  /** Resolves with the signal or the exit code, or with undefined after exit code 0. Rejects if the program cannot start. */
  readonly ended: Promise<string | undefined>
  signal(name: NodeJS.Signals): void
  kill(): void
}

function eachLine(stream: Readable, take: (line: string) => void): void {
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

/** Whether a process of the group still runs. A container without an init process keeps zombies, which do not count. */
function isGroupRunning(group: number): boolean {
  try {
    process.kill(-group, 0)
  } catch {
    return false
  }
  if (process.platform !== "linux") return true
  return readdirSync("/proc").some((pid) => /^\d+$/.test(pid) && isRunningMember(pid, group))
}

function isRunningMember(pid: string, group: number): boolean {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8")
    const [state, _parent, ownGroup] = stat.slice(stat.lastIndexOf(")") + 2).split(" ")
    return Number(ownGroup) === group && state !== "Z"
  } catch {
    return false
  }
}

/** Starts a command in a process group of its own. Signals go to the whole group. */
export function startGroup(
  [program = "", ...args]: readonly string[],
  { env, shell = false, onOut, onErr }: GroupOptions,
): ProcessGroup {
  const child = spawn(program, args, { env, shell, detached: hasGroups, windowsHide: true, stdio: "pipe" })
  const guard = hasGroups && child.pid ? startOrphanGuard() : undefined
  if (child.pid) guard?.watch([-child.pid])
  let isOver = false
  let isStopping = false
  function signal(name: NodeJS.Signals): void {
    isStopping ||= name === "SIGTERM"
    if (!child.pid || isOver) return
    try {
      if (hasGroups) process.kill(-child.pid, name)
      // Windows has neither process groups nor signals, and killing cmd.exe alone would leave the application running.
      else if (child.exitCode === null)
        crossSpawn.sync("taskkill", ["/pid", `${child.pid}`, "/t", "/f"], { windowsHide: true })
    } catch {
      // The group has ended already.
    }
  }
  function kill(): void {
    isStopping = false
    signal("SIGKILL")
    if (isOver) return
    setTimeout(() => {
      child.stdout.destroy()
      child.stderr.destroy()
    }, drainMs).unref()
  }
  // A service may end when its input does. A shell command must not wait for input.
  if (shell) child.stdin.on("error", () => {}).end()
  eachLine(child.stdout, onOut)
  eachLine(child.stderr, onErr)
  // A wrapper such as npm may end before the application has finished its stop.
  child.on("exit", () => isStopping || kill())
  const ended = new Promise<string | undefined>((resolve, reject) => {
    child.on("error", reject).on("close", async (code, name) => {
      // An application that logs to a file holds none of our pipes, so it may still be shutting down.
      while (isStopping && hasGroups && child.pid && isGroupRunning(child.pid)) await sleep(shutdownPollMs)
      signal("SIGKILL")
      isOver = true
      guard?.watch([])
      void guard?.close()
      resolve(code === 0 ? undefined : (name ?? `exit code ${code}`))
    })
  })
  return { ended, signal, kill }
}
