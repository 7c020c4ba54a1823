import { execFileSync, spawnSync } from "node:child_process"
import { join } from "node:path"
import { packageRoot } from "../src/support/package-root.ts"

let isBundled = false

/** The path of the command, which the first call bundles from the current sources. It starts five times as fast as with tsx. */
export function bundledCommand(): string {
  if (!isBundled) execFileSync(process.execPath, [join(packageRoot, "scripts/bundle.js")])
  isBundled = true
  return join(packageRoot, "dist/src/cli/bin.js")
}

/** What a user sees who types `npx quorate …`. */
export function printed(args: readonly string[], cwd = packageRoot): string {
  const { stdout, stderr } = spawnSync(process.execPath, [bundledCommand(), ...args], {
    cwd,
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1", COLUMNS: "", npm_command: "exec" },
  })
  if (stdout === "") throw new Error(`quorate ${args.join(" ")} printed nothing: ${stderr}`)
  return stdout.trimEnd()
}
