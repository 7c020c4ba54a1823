// Builds the adapter, and then becomes `quorate test --adapter`, so that signals and exit codes are those of that command.

import { execFileSync } from "node:child_process"
import { existsSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { buildAdapter, javaCommand, packageFolder } from "./build.ts"
import { help, type Options, parseOptions } from "./options.ts"
import { describeLoadedClasses, listLoadedClasses, logLoadedClasses, resolveOwnClasses } from "./own-classes.ts"
import { SetupError } from "./tools.ts"

const exitPassed = 0
const exitUndecided = 2

export async function main(args: readonly string[]): Promise<void> {
  if (args.includes("--help") || args.includes("-h")) {
    process.stdout.write(help)
    return
  }
  try {
    await check(parseOptions(args))
  } catch (error) {
    if (!(error instanceof SetupError)) throw error
    process.stderr.write(`kafka-raft: ${error.message}\n`)
    process.exitCode = error.exitCode
  }
}

async function check({ isStatic, logLevel, ownClasses, forQuorate }: Options): Promise<void> {
  const ownPaths = ownClasses.map(resolveOwnClasses)
  const classpath = [...ownPaths, ...buildAdapter()]
  if (ownPaths.length > 0) reportOwnClassesAtExit(ownPaths, forQuorate)
  const adapter = [...javaCommand(classpath, { logLevel }), ...(isStatic ? ["--static"] : [])]
  const verbose = logLevel === undefined || forQuorate.includes("--verbose") ? [] : ["--verbose"]
  await runQuorate(["test", "--adapter", ...forQuorate, ...verbose, "--", ...adapter])
}

function reportOwnClassesAtExit(paths: readonly string[], forQuorate: readonly string[]): void {
  const logFolder = mkdtempSync(join(tmpdir(), "kafka-raft-"))
  logLoadedClasses(logFolder)
  const isStdoutData = forQuorate.some((arg) => ["--json", "--svg", "--mermaid"].includes(arg))
  process.on("exit", (exitCode) => {
    for (const path of paths) {
      const names = listLoadedClasses(logFolder, path)
      if (names === undefined) break
      const stream = isStdoutData ? process.stderr : process.stdout
      stream.write(`${describeLoadedClasses(path, names)}\n`)
      if (names.length === 0 && exitCode === exitPassed) process.exitCode = exitUndecided
    }
    rmSync(logFolder, { recursive: true, force: true })
  })
}

async function runQuorate(args: readonly string[]): Promise<void> {
  // Only a clone has this script. It brings `dist` up to date.
  const bundle = join(packageFolder, "scripts/bundle.js")
  if (existsSync(bundle)) execFileSync(process.execPath, [bundle], { cwd: packageFolder, stdio: "inherit" })
  const bin = join(packageFolder, "dist/src/cli/bin.js")
  process.argv = [process.execPath, bin, ...args]
  await import(pathToFileURL(bin).href)
}
