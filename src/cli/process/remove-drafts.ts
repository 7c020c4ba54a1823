import { readdirSync, rmSync } from "node:fs"
import { basename, dirname, join } from "node:path"

/** Removes the drafts of a file that processes left behind when they were killed. They can be as large as the file. */
export function removeDrafts(path: string): void {
  const [folder, name] = [dirname(path), basename(path)]
  for (const other of readdirSync(folder)) {
    const [, id] = other.startsWith(`${name}.`) ? (/^\.(\d+)\.tmp$/.exec(other.slice(name.length)) ?? []) : []
    if (id !== undefined && !isRunning(Number(id))) rmSync(join(folder, other), { force: true })
  }
}

function isRunning(id: number): boolean {
  try {
    process.kill(id, 0)
    return true
  } catch (error) {
    return !(error instanceof Error && "code" in error && error.code === "ESRCH")
  }
}
