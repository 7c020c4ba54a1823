import { spawnSync } from "node:child_process"
import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { beforeEach, expect, test } from "vitest"
import { compiled } from "../../test/setup/compiled.ts"

const folder = mkdtempSync(join(tmpdir(), "quorate-script-"))
const script = join(folder, "script.cjs")
const cache = join(folder, "cache")
const entry = (): string => join(cache, "compiled", readdirSync(join(cache, "compiled"))[0] ?? "")

/** Each run is a new process, because V8 remembers a source that it has compiled, and then ignores the cache. */
function run(file = script): string {
  const code = `import { runCachedScript } from "${pathToFileURL(compiled("src/support/cached-script.ts"))}"
    const script = runCachedScript(process.argv[1], "a")
    script.save()
    process.stdout.write(script.exports)`
  const env = { ...process.env, QUORATE_CACHE: cache }
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "-e", code, file], { env })
  return `${stdout}${stderr}`
}

beforeEach(() => {
  rmSync(cache, { recursive: true, force: true })
  writeFileSync(script, 'module.exports = "stored"')
  expect(run()).toBe("stored")
})

test("a second process uses the saved code, and does not write it again", () => {
  utimesSync(entry(), 0, 0)
  expect([run(), statSync(entry()).mtimeMs]).toEqual(["stored", 0])
})

test("an edit that keeps the length, which is all that V8 compares, takes effect", () => {
  writeFileSync(script, 'module.exports = "edited"')
  expect(run()).toBe("edited")
})

test("a stack trace names the file that runs, and not a copy that has filled the cache", () => {
  const copy = join(folder, "backup.cjs")
  writeFileSync(script, "module.exports = new Error().stack.split('\\n')[1]")
  copyFileSync(script, copy)
  for (const file of [script, copy, script]) expect(run(file)).toContain(`${file}:1:`)
})

test.each([
  ["empty", () => ""],
  ["damaged", (saved: string) => saved.replace("stored", "stoned")],
])("an entry that is %s is replaced", (_, damage) => {
  writeFileSync(entry(), damage(readFileSync(entry(), "latin1")), "latin1")
  expect(run()).toBe("stored")
  expect(readFileSync(entry(), "latin1")).toContain("stored")
})

test("a folder that cannot be created is no error", () => {
  rmSync(cache, { recursive: true })
  writeFileSync(cache, "")
  expect(run()).toBe("stored")
})
