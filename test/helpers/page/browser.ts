import { accessSync, constants } from "node:fs"
import { delimiter, join } from "node:path"
import { type Browser, chromium } from "playwright-core"

const names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"]

/** Starts the Chromium of this machine for tests. */
export function startBrowser(): Promise<Browser> {
  const executablePath = process.env.CHROMIUM ?? installed()
  if (executablePath === undefined)
    throw new Error(
      "expected Chromium, found none: install it (Debian: apt-get install chromium), or set CHROMIUM to its path",
    )
  // Chromium refuses to run as root with its sandbox.
  return chromium.launch({ executablePath, chromiumSandbox: process.getuid?.() !== 0, timeout: 0 })
}

function installed(): string | undefined {
  const folders = (process.env.PATH ?? "").split(delimiter)
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(isProgram)
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}
