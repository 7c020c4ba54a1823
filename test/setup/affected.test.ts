import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { type CliOptions, createVitest } from "vitest/node"
import { packageRoot } from "../../src/support/package-root.ts"
import { listAffectedTests } from "./affected.ts"

const files = Object.entries({
  "src/log.ts": "",
  "src/broker.ts": 'import { append } from "./log.ts"',
  "src/index.ts": 'export * from "./broker.ts"',
  "src/cli/bin.ts": 'await import("./command.ts")',
  "scripts/bundle.js": 'build({ entryPoints: ["src/cli/bin.ts"] })',
  "scripts/bundled-command.ts": "",
  "test/helpers/project-files.ts": "",
  "src/broker.test.ts": 'import { start } from "./broker.ts"',
  "src/types.test.ts": 'import type {\n  Broker,\n} from "./broker.ts"',
  "examples/user.test.ts": 'import { check } from "quorate"',
  "test/command.test.ts": 'import { bundledCommand } from "../scripts/bundled-command.ts"',
  "test/pages.test.ts": 'read("README.md")',
  "test/tidy.test.ts": 'import { projectFiles } from "./helpers/project-files.ts"',
}).map(([path, text]) => ({ path, text }))

test.each([
  ["src/log.ts", ["src/broker.test.ts", "examples/user.test.ts"]],
  ["src/cli/command.ts", ["test/command.test.ts"]],
  ["src/types.test.ts", ["src/types.test.ts"]],
  ["docs/guides/serve.md", ["test/pages.test.ts"]],
])("a change to %s affects %j, and the test that reads all files", (changed, tests) => {
  expect(listAffectedTests([changed], files)).toEqual([...tests, "test/tidy.test.ts"])
})

test.each(["spec/rules/quorum.yaml", "traces/bugs/KIP-101.yaml", "package.json", "test/setup/compile.ts"])(
  "a change to %s affects all tests",
  (changed) => {
    expect(listAffectedTests([changed], files)).toHaveLength(6)
  },
)

test("no change affects no test", () => {
  expect(listAffectedTests([], files)).toEqual([])
})

describe("vitest selects the unit tests of a source file", () => {
  const source = join(packageRoot, "src/commands/bugs/search.ts")
  const vcsProvider = { findChangedFiles: async () => [source] }

  test.each<[string, CliOptions]>([
    ["related", { related: [source] }],
    ["--changed", { changed: true, experimental: { vcsProvider } }],
  ])("with %s", async (_, options) => {
    const vitest = await createVitest("test", { ...options, root: packageRoot, watch: false, project: ["unit"] })
    const selected = await vitest.getRelevantTestSpecifications().finally(() => vitest.close())
    const paths = selected.map(({ moduleId }) => moduleId).join("\n")
    expect(paths).toContain("src/cli/main.test.ts")
    expect(paths).not.toContain("src/support/drop-chunks.test.ts")
    expect(paths).not.toContain(".slow.test.ts")
  })
})
