import type { ChildProcess, spawn as nodeSpawn } from "node:child_process"
import type { Readable } from "node:stream"
import crossSpawn from "cross-spawn"

/** On Windows, Node cannot start a `.cmd` file such as npm directly. cross-spawn runs it through cmd.exe, with quoted arguments. */
const spawn = crossSpawn as typeof nodeSpawn
export const hasGroups = process.platform !== "win32"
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

/** Kills a process group if its input ends without a line, as it does when Quorate itself is killed. */
const guardOf = (pid: number): ChildProcess =>
  spawn("/bin/sh", ["-c", 'read -r _ || kill -9 "-$0"', `${pid}`], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  })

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
  const guard = hasGroups && child.pid ? guardOf(child.pid) : undefined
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
    // A process that has left the group could keep the pipes open.
    if (!isOver) setTimeout(() => [child.stdout.destroy(), child.stderr.destroy()], 5000).unref()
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
      guard?.stdin?.on("error", () => {}).end("\n")
      resolve(code === 0 ? undefined : (name ?? `exit code ${code}`))
    })
  })
  return { ended, signal, kill }
}
