import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { parseCached } from "./parse-cache.ts"

let folder = ""
const entry = (): string => join(folder, "parsed/a.yaml.bin")
const read = (text: string, parsed: string): string => parseCached("a.yaml", text, () => parsed)

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-cache-"))
  vi.stubEnv("QUORATE_CACHE", folder)
  read("text", "stored")
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true, force: true })
})

test("a text is parsed again only after an edit", () => {
  expect(read("text", "fresh")).toBe("stored")
  expect(read("edited", "fresh")).toBe("fresh")
})

test.each([
  ["deleted", () => rmSync(folder, { recursive: true })],
  ["empty", () => writeFileSync(entry(), "")],
  ["damaged", () => writeFileSync(entry(), readFileSync(entry(), "latin1").replace("stored", "stoned"), "latin1")],
])("an entry that is %s is replaced", (_, damage) => {
  damage()
  expect(read("text", "fresh")).toBe("fresh")
  expect(read("text", "later")).toBe("fresh")
})

test("a folder that cannot be created is no error", () => {
  vi.stubEnv("QUORATE_CACHE", entry())
  expect(read("text", "fresh")).toBe("fresh")
})
