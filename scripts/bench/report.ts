import { readFileSync, writeFileSync } from "node:fs"
import { cpus } from "node:os"
import { join } from "node:path"
import { packageRoot } from "../../src/support/package-root.ts"

export const machine = `Measured on ${cpus().length} cores (${cpus()[0]?.model.trim()}) with Node ${process.versions.node}.`

/** Prints a table, and with `write` puts it between its marks in BENCHMARKS.md. `merged` can keep some of the old rows. */
export function report(mark: string, text: string, write = false, merged: (old: string) => string = () => text): void {
  console.log(`${text}\n`)
  if (!write) return
  const path = join(packageRoot, "BENCHMARKS.md")
  const marked = new RegExp(`(<!-- ${mark} -->\n)(.*?)(<!-- end -->)`, "s")
  const replaced = (_all: string, start: string, old: string, end: string) => `${start}${merged(old).trimEnd()}\n${end}`
  writeFileSync(path, readFileSync(path, "utf8").replace(marked, replaced))
}
