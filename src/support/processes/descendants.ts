/**
 * Finds and signals all processes that a child of ours has started, including those that have detached from it. The
 * child gets a unique environment variable, which its descendants inherit and which Linux shows under /proc. A process
 * is identified by its id and its start time, so a later process with the same id is not signalled. On other platforms
 * nothing is found.
 */
import { randomBytes } from "node:crypto"
import { readdirSync, readFileSync } from "node:fs"

interface ProcessStatus {
  readonly pid: number
  readonly parent: number
  readonly group: number
  /** In clock ticks since the boot. It tells a process from a later one with the same id. */
  readonly startTime: number
}

export const hasProcessTable = process.platform === "linux"
/** The position of `starttime` in /proc/PID/stat, after the name. */
const startTimeField = 19

/** Empty if the process has ended, or is not ours to read. */
function readProcessFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, "latin1")
  } catch {
    return ""
  }
}

/** A container without an init process keeps zombies, which count as ended. */
function readStatus(pid: number): ProcessStatus | undefined {
  const stat = readProcessFile(pid, "stat")
  // The second field is the name in parentheses, which may itself contain spaces and parentheses.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ")
  const [state, parent, group] = fields
  if (!state || state === "Z") return undefined
  return { pid, parent: Number(parent), group: Number(group), startTime: Number(fields[startTimeField]) }
}

/**
 * The ids of the processes that are older than this one. Reading /proc blocks the thread, which may also serve brokers, so each of
 * these is read only once.
 */
let olderIds: ReadonlySet<number> = new Set()

/** The running processes that are not older than this one. Empty except on Linux. */
export function listNewerProcesses(): readonly ProcessStatus[] {
  const own = hasProcessTable && readStatus(process.pid)
  if (!own) return []
  const newer: ProcessStatus[] = []
  const older = new Set<number>()
  for (const pid of readdirSync("/proc").map(Number).filter(Number.isInteger)) {
    const status = olderIds.has(pid) ? undefined : readStatus(pid)
    if (status && status.startTime >= own.startTime) newer.push(status)
    else if (status || olderIds.has(pid)) older.add(pid)
  }
  olderIds = older
  return newer
}

function signalProcess({ pid, startTime }: ProcessStatus, name: NodeJS.Signals): void {
  try {
    if (readStatus(pid)?.startTime === startTime) process.kill(pid, name)
  } catch {
    // It has just ended, or has become another user's.
  }
}

/** Finds the processes that have inherited a unique variable, and their children, even if they have left their process group. */
export class DescendantTracker {
  /** The name is unique rather than the value, so that a process can belong to several trackers. */
  readonly marker = `QUORATE_OWNER_${randomBytes(12).toString("hex")}`
  readonly env: Readonly<Record<string, string>> = { [this.marker]: "1" }
  /** Start times by process id. A process without the variable stays known after its parent has ended. */
  readonly #known = new Map<number, number>()

  /** Adds a child that has just been started, in case it clears its environment. */
  adopt(pid: number): void {
    const status = hasProcessTable && readStatus(pid)
    if (status) this.#known.set(pid, status.startTime)
  }

  find(): readonly ProcessStatus[] {
    const all = listNewerProcesses()
    const found = new Set(all.filter((one) => this.#isOwn(one)))
    // A loop over a set also visits what it adds, so this finds the children of children too.
    for (const { pid, startTime } of found) {
      this.#known.set(pid, startTime)
      for (const other of all) if (other.parent === pid) found.add(other)
    }
    return [...found]
  }

  signal(name: NodeJS.Signals): void {
    for (const one of this.find()) signalProcess(one, name)
  }

  /** Repeats until it finds no new process, because one may fork before its signal arrives. */
  kill(): void {
    let knownBefore: number
    do {
      knownBefore = this.#known.size
      this.signal("SIGKILL")
    } while (this.#known.size > knownBefore)
  }

  #isOwn({ pid, startTime }: ProcessStatus): boolean {
    return this.#known.get(pid) === startTime || readProcessFile(pid, "environ").includes(`${this.marker}=`)
  }
}
