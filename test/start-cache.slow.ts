import { execFileSync, spawnSync } from "node:child_process"
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from "vitest"
import { linkPackage } from "../scripts/bench/build.ts"
import { packageRoot } from "../src/support/package-root.ts"

const folder = mkdtempSync(join(tmpdir(), "quorate-start-"))
const cache = join(folder, "dist/cache")
const cacheFiles = (): readonly string[] => readdirSync(cache).map((name) => join(cache, name))

function replay(hasCache = true): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, ["dist/src/cli/bin.js", "replay", "KIP-101"], {
    cwd: folder,
    encoding: "utf8",
    env: { ...process.env, NODE_DISABLE_COMPILE_CACHE: hasCache ? undefined : "1" },
  })
  return `${status}\n${stdout}${stderr}`
}

function edit(name: string, from: string | RegExp, to: string): void {
  const file = join(folder, name)
  const text = readFileSync(file, "utf8")
  writeFileSync(file, text.replace(from, to))
  onTestFinished(() => writeFileSync(file, text))
}

let expected = ""
beforeAll(() => {
  execFileSync(process.execPath, [join(packageRoot, "scripts/bundle.js"), join(folder, "dist")])
  linkPackage(folder)
  expected = replay(false)
  expect([expected, existsSync(cache)]).toEqual([expect.stringContaining("Known bug KIP-101"), false])
})
beforeEach(() => expect(replay()).toBe(expected))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test("a second run accepts the cache, and writes nothing", () => {
  const times = (): readonly number[] => cacheFiles().map((file) => statSync(file).mtimeMs)
  const before = times()
  expect([replay(), times(), before.length]).toEqual([expected, before, 2])
})

test("an edited file is parsed again, and its error has a place in later runs too", () => {
  edit("spec/bugs/KIP-101.yaml", "id: KIP-101", "id: KIP-102")
  const first = replay()
  expect(first).toMatch(/KIP-101\.yaml:\d+:\d+.*found KIP-102/)
  expect(replay()).toBe(first)
})

test("edited code of the same length is compiled again", () => {
  edit("dist/src/cli/check-worker.cjs", /Known bug /g, "KNOWN BUG ")
  expect(replay()).toContain("KNOWN BUG KIP-101")
})

test("a cache that is damaged, or cannot be written, changes no output", () => {
  for (const file of cacheFiles()) writeFileSync(file, readFileSync(file).fill(7, 200, 9_000))
  expect(replay()).toBe(expected)
  rmSync(cache, { recursive: true })
  writeFileSync(cache, "")
  onTestFinished(() => rmSync(cache))
  expect(replay()).toBe(expected)
})
