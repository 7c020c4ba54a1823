import { mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, test } from "vitest"
import { fileIn } from "../../test/helpers/toy-io.ts"
import { hashSources } from "./hash-sources.ts"

const sources = {
  "src/model/a.ts": "const a = 1\nconst b = 2\n",
  "properties/b.ts": "b\n",
  "spec/scenarios/c.yaml": "c: 1\n",
  "traces/d.yaml": "d: 1\n",
}

/** Each call writes the files to a new folder. */
function hashOf(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), "quorate-"))
  for (const [name, text] of Object.entries(files)) fileIn(root, name, text)
  return hashSources(root)
}

const original = hashOf(sources)

test("an id has 12 hex digits", () => {
  expect(original).toMatch(/^[0-9a-f]{12}$/)
})

test.each([...Object.keys(sources), "spec/settings/new.tsv"])("a change of %s changes the id", (name) => {
  expect(hashOf({ ...sources, [name]: "other\n" })).not.toBe(original)
})

test("a renamed file changes the id", () => {
  const { "traces/d.yaml": text, ...others } = sources
  expect(hashOf({ ...others, "traces/e.yaml": text })).not.toBe(original)
})

test.each([
  "src/model/a.test.ts",
  "src/model/a.slow.test.ts",
  "properties/suites/runs.ts",
  "src/cli/check/transcripts/a.txt",
  "src/model/README.md",
  "src/model/a.ts~",
  "src/model/.#a.ts",
  "docs/history.schema.json",
  "package.json",
])("%s does not change the id", (name) => {
  expect(hashOf({ ...sources, [name]: "other\n" })).toBe(original)
})

test("line endings and the order in which the files were written do not change the id", () => {
  const onWindows = Object.entries(sources).map(([name, text]) => [name, text.replaceAll("\n", "\r\n")])
  expect(hashOf(Object.fromEntries(onWindows.toReversed()))).toBe(original)
})
