import { spawnSync } from "node:child_process"
import { copyFileSync, mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { fileIn } from "../helpers/toy-io.ts"

interface Diagnostic {
  readonly category: string
  readonly message: string
  readonly location: { readonly path: string; readonly start: { readonly line: number } }
}

interface Lint {
  readonly diagnostics: readonly Diagnostic[]
  readonly summary: { readonly changed: number; readonly unchanged: number }
}

function lint(folder: string, ...options: readonly string[]): Lint {
  const biome = join(packageRoot, "node_modules/@biomejs/biome/bin/biome")
  const args = [biome, "lint", "--reporter=json", "--max-diagnostics=none", ...options, "."]
  const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8", maxBuffer: 2 ** 26 })
  return JSON.parse(stdout) as Lint
}

/** Code that must not stand in a file. */
const words: readonly (readonly [file: string, code: string, rule: string])[] = [
  ["src/engine/clock.ts", "export const now = Date.now()", "noRestrictedGlobals"],
  ["src/engine/timer.ts", "setTimeout(() => {}, 1)", "noRestrictedGlobals"],
  ["src/model/broker/clock.ts", "export const now = performance.now()", "noRestrictedGlobals"],
  ["src/model/broker/outside.ts", "export const home = process.env.HOME", "noRestrictedGlobals"],
  ["properties/kafka/clock.ts", "export const now = new Date()", "noRestrictedGlobals"],
  ["src/formats/trace/clock.ts", "export const now = Date.now()", "noRestrictedGlobals"],
  ["src/engine/chat.ts", 'console.log("here")', "noConsole"],
  ["src/cli/chat.ts", 'console.log("here")', "noConsole"],
  ["src/model/broker/chicken.ts", 'export { egg as chicken } from "./egg.ts"', "noImportCycles"],
  ["src/model/broker/egg.ts", 'export { chicken as egg } from "./chicken.ts"', "noImportCycles"],
]

/** Lints a folder with our configuration and these lines of code in these files, and gives what is said of each line. */
function lintPlanted(lines: readonly { readonly file: string; readonly code: string }[]): readonly Diagnostic[][] {
  const folder = mkdtempSync(join(tmpdir(), "quorate-lint-"))
  copyFileSync(join(packageRoot, "biome.json"), join(folder, "biome.json"))
  const inFile = (file: string) => lines.filter((line) => line.file === file)
  for (const { file } of lines)
    fileIn(
      folder,
      file,
      inFile(file)
        .map(({ code }) => `${code}\n`)
        .join(""),
    )
  const { diagnostics } = lint(folder)
  return lines.map((line) =>
    diagnostics.filter(
      ({ location }) => location.path === line.file && location.start.line === inFile(line.file).indexOf(line) + 1,
    ),
  )
}

describe("what belongs to the command line, and cycles", () => {
  const told = lintPlanted(words.map(([file, code]) => ({ file, code })))

  test.each(words.map((one, index) => [...one, index] as const))("%s cannot say %s", (_file, _code, rule, index) => {
    expect(told[index]?.map(({ category }) => category.split("/").at(-1))).toEqual([rule])
  })
})

test("the linter looks at the whole project", () => {
  // One rule is enough to count the files. `npm run check` applies all.
  const { changed, unchanged } = lint(packageRoot, "--only=suspicious/noDebugger").summary
  expect(changed + unchanged).toBeGreaterThan(200)
})
