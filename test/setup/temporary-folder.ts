import { chmodSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

/**
 * Gives a run of vitest a temporary folder of its own, which goes when the run ends, also by Ctrl-C. Tests and the programs that
 * they start get it from `tmpdir()`, so none of them can leave a file behind.
 */
export function setup(): void {
  const folder = mkdtempSync(join(tmpdir(), "quorate-tests-"))
  // Some tests run a program as another user.
  chmodSync(folder, 0o1777)
  for (const name of ["TMPDIR", "TMP", "TEMP"]) process.env[name] = folder
  process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
}
