import type { spawn as nodeSpawn } from "node:child_process"
import type { Readable } from "node:stream"
import crossSpawn from "cross-spawn"
import { startOrphanGuard } from "../../../wire/orphan-guard.ts"

/** On Windows, Node cannot start a `.cmd` file such as npm directly. cross-spawn runs it through cmd.exe, with quoted arguments. */
const spawn = crossSpawn as typeof nodeSpawn
export const hasGroups = process.platform !== "win32"
/** How long output is read after a kill. A process that has left the group could keep the pipes open forever. */
const drainMs = 5000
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
    child.on("error", reject).on("close", (code, name) => {
      signal("SIGKILL")
      isOver = true
      guard?.watch([])
      void guard?.close()
      resolve(code === 0 ? undefined : (name ?? `exit code ${code}`))
    })
  })
  return { ended, signal, kill }
}
