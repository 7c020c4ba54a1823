import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { packageRoot } from "../../../src/support/package-root.ts"

/** A user's project for one test, with kafkajs, in which `npx quorate` runs the current sources. */
export function appProject(scripts: Readonly<Record<string, string>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-app-"))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, "package.json"), JSON.stringify({ scripts }))
  mkdirSync(join(folder, "node_modules/.bin"), { recursive: true })
  symlinkSync(bundledCommand(), join(folder, "node_modules/.bin/quorate"))
  symlinkSync(join(packageRoot, "node_modules/kafkajs"), join(folder, "node_modules/kafkajs"))
  return folder
}
