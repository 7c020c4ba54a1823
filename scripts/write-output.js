import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"

/** Writes a built file in one step, and only if it differs. Another command may be reading it, as when shards start together. */
export function writeOutput({ path, text }) {
  if (existsSync(path) && readFileSync(path, "utf8") === text) return
  const temporary = `${path}.${process.pid}`
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(temporary, text, { mode: text.startsWith("#!") ? 0o755 : 0o644 })
  renameSync(temporary, path)
}
