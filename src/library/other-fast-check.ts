import { createRequire } from "node:module"
import { join } from "node:path"
import { packageRoot } from "../support/package-root.ts"

let hasChecked = false

/**
 * Warns once if the user's project has a different copy of fast-check than Quorate. Each copy has its own global
 * settings, so the project's would be ignored. Making fast-check a peer dependency is no solution, because a project
 * with another version could then not install Quorate at all.
 */
export function warnOfOtherFastCheck(): void {
  if (hasChecked) return
  hasChecked = true
  const [ours, theirs] = [packageRoot, process.cwd()].map(findFastCheck)
  if (ours === undefined || theirs === undefined || ours.path === theirs.path) return
  process.emitWarning(
    `This project has fast-check ${theirs.version}, and Quorate has its own copy, ${ours.version}. So fc.configureGlobal does not affect assertModel. Pass the settings to assertModel, or see "fast-check" in Quorate's docs/guides/install.md`,
    { code: "QUORATE_TWO_FAST_CHECKS" },
  )
}

function findFastCheck(folder: string): { readonly path: string; readonly version: string } | undefined {
  try {
    const load = createRequire(join(folder, "package.json"))
    const path = load.resolve("fast-check/package.json")
    return { path, version: load(path).version }
  } catch {
    return undefined
  }
}
