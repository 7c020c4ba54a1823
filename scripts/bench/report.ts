import { readFileSync, writeFileSync } from "node:fs"
import { cpus } from "node:os"
import { join } from "node:path"
import { packageRoot } from "../../src/support/package-root.ts"

export const machine = `${cpus().length} cores (${cpus()[0]?.model.trim()}) with Node ${Number.parseInt(process.versions.node, 10)}`

/**
 * Prints a table, and with `write` puts it between its marks in BENCHMARKS.md. `merged` can keep some of the old rows.
 * Figures of different machines cannot be compared, so only the machine that the page names can write to it.
 */
export function report(mark: string, text: string, write = false, merged: (old: string) => string = () => text): void {
  console.log(`${text}\n\nMeasured on ${machine}.\n`)
  if (!write) return
  const path = join(packageRoot, "BENCHMARKS.md")
  const page = readFileSync(path, "utf8")
  if (!page.includes(machine))
    throw new Error(`BENCHMARKS.md is from another machine. Name "${machine}" there, and measure each table again.`)
  const marked = new RegExp(`(<!-- ${mark} -->\n)(.*?)(<!-- end -->)`, "s")
  const replaced = (_all: string, start: string, old: string, end: string) => `${start}${merged(old).trimEnd()}\n${end}`
  writeFileSync(path, page.replace(marked, replaced))
}
