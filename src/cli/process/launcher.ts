import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"

interface Ancestor {
  readonly pid: number
  readonly name: string
}

/** Milliseconds between two checks. Other systems need `ps` for each. */
const interval = process.platform === "linux" ? 200 : 1000

/** Other npm scripts may start Quorate in the background on purpose, so only `npx quorate` and `npm run quorate` count. */
const isStartedByNpm = (env: NodeJS.ProcessEnv): boolean =>
  env.npm_config_user_agent?.startsWith("npm/") === true &&
  (env.npm_lifecycle_event === "npx"
    ? /^["']?quorate["']?$/.test(env.npm_lifecycle_script ?? "")
    : env.npm_lifecycle_event === "quorate")

/**
 * Calls `stop` when the npm process that started this one has ended. npm runs a command through a shell, and dash does not
 * forward SIGTERM to it. No shell can forward SIGKILL. Either signal would leave a cluster running.
 */
export function onLauncherExit(stop: () => void): void {
  if (process.platform === "win32" || !isStartedByNpm(process.env)) return
  const first = listAncestors()
  if (first === undefined) return
  const timer = setInterval(() => {
    const now = listAncestors() ?? first
    // An orphan gets a new parent, so its ancestors change. If that happened during start-up, they do not change again,
    // but no Node process is among them. Linux may show Node by the name of its `MainThread`.
    const hasLauncher = now.some(({ name }) => /npm|node|MainThread/.test(name))
    if (hasLauncher && now.every(({ pid }, at) => pid === first[at]?.pid)) return
    clearInterval(timer)
    stop()
  }, interval).unref()
}

/** From the parent up to npm, or to the first process. Undefined if the system does not show them. */
function listAncestors(pid = process.ppid): readonly Ancestor[] | undefined {
  if (pid === 0) return []
  const { name, parent } = describe(pid) ?? {}
  if (name === undefined) return undefined
  const rest = name.startsWith("npm") ? [] : listAncestors(Number(parent))
  return rest && [{ pid, name }, ...rest]
}

function describe(pid: number): Readonly<Record<string, string>> | undefined {
  if (process.platform !== "linux") {
    const { stdout } = spawnSync("ps", ["-o", "ppid=", "-o", "command=", "-p", `${pid}`], { encoding: "utf8" })
    return /^\s*(?<parent>\d+) (?<name>.*)/.exec(stdout ?? "")?.groups
  }
  try {
    return /\((?<name>.*)\) \S (?<parent>\d+)/s.exec(readFileSync(`/proc/${pid}/stat`, "utf8"))?.groups
  } catch {
    return undefined
  }
}
