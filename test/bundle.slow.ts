import { execFile } from "node:child_process"
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"
import { afterAll, beforeAll, expect, test } from "vitest"
import { packageRoot } from "../src/spec/package-root.ts"

const folder = mkdtempSync(join(tmpdir(), "quorate-bundle-"))
const worker = join(folder, "src/cli/worker.js")
const bundle = (...entries: readonly string[]) =>
  promisify(execFile)(process.execPath, [join(packageRoot, "scripts/bundle.js"), folder, ...entries])
const files = () => readdirSync(folder, { recursive: true, encoding: "utf8" }).toSorted()

// Shards that start together in a clone also build together.
beforeAll(() => Promise.all([bundle(), bundle(), bundle()]))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test("a build of the same sources touches no file", async () => {
  const times = () => files().map((file) => [file, statSync(join(folder, file)).mtimeMs])
  const before = times()
  await bundle()
  expect(times()).toEqual(before)
})

test("a build replaces old code, and removes old chunks", async () => {
  const before = [files(), readFileSync(worker, "utf8")]
  for (const file of [worker, join(folder, "chunks/old.js")]) writeFileSync(file, "old")
  await bundle()
  expect([files(), readFileSync(worker, "utf8")]).toEqual(before)
})

test("a build that fails says why, so that old code does not run", async () => {
  await expect(bundle("./src/missing.ts")).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining("missing.ts"),
  })
})
