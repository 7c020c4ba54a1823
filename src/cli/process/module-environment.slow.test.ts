import { spawnSync } from "node:child_process"
import { mkdirSync, readFileSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { fileIn } from "../../../test/helpers/toy-io.ts"
import { moduleProject } from "../../../test/helpers/user-modules.ts"
import { packageRoot } from "../../support/package-root.ts"

/** Node cannot tell the names of this package without running it, as with lodash. */
const tinyPackage = `module.exports = Object.assign(() => "called", { sum: (a, b) => a + b })`

function newProject(name: string, code: string) {
  const project = moduleProject(code, name)
  const tiny = join(project.folder, "node_modules/tiny")
  mkdirSync(tiny, { recursive: true })
  fileIn(tiny, "package.json", "{}")
  fileIn(tiny, "index.js", tinyPackage)
  symlinkSync(join(packageRoot, "node_modules/immer"), join(project.folder, "node_modules/immer"), "junction")
  return project
}

function run(args: readonly string[], NODE_ENV?: string) {
  const env = { ...process.env, NODE_ENV }
  return spawnSync(process.execPath, [bundledCommand(), ...args, "--json"], { encoding: "utf8", env })
}

function expectFourStates(module: string, options: readonly string[] = [], NODE_ENV?: string): void {
  const { status, stdout, stderr } = run(["check", "--module", module, "--engine=exhaustive", ...options], NODE_ENV)
  expect(status, stderr).toBe(0)
  expect(JSON.parse(stdout).states.distinct).toBe(4)
}

/** The exports of a module that counts to 3. It needs `action` in scope. */
const counter = (effect: string): string => `{
  model: {
    name: "counter",
    initial: { count: 0 },
    actions: [action("Add", { kind: "workload", guard: ({ count }) => count < 3, effect(draft) { ${effect} } })],
  },
  properties: [{ kind: "always", name: "small", says: "", broken: ({ count }) => (count > 3 ? { count } : null) }],
}`

test.each(["module.ts", "module.cts"])("%s imports CommonJS by name and by default", (name) => {
  const { folder, module } = newProject(
    name,
    `import assert from "node:assert"
    import { action } from "quorate"
    import tiny, { sum } from "tiny"
    import * as all from "tiny"
    import { again, sum as passedOn, calls, count } from "./helper.ts"
    import own, { one } from "./own.cts"
    import native, * as nativeNames from "./native.mjs"
    import data from "./data.json"
    count()
    assert.deepStrictEqual(
      [tiny(), again, all.sum, passedOn, (await import("tiny")).sum, calls, own, one, native, Object.keys(nativeNames), data],
      ["called", tiny, sum, sum, sum, 1, { one: 1 }, 1, { hidden: 1 }, ["default"], [1]],
    )
    export default ${counter("draft.count = sum(draft.count, 1)")}`,
  )
  const helper = `import tiny from "tiny"
    export * from "tiny"
    export const again = tiny
    export let calls: number = 0
    export const count = () => calls++`
  fileIn(folder, "helper.ts", helper)
  fileIn(folder, "own.cts", "module.exports = { one: 1 as number }")
  fileIn(folder, "native.mjs", "export default { hidden: 1 }")
  fileIn(folder, "data.json", "[1]")
  expectFourStates(module)
})

test("a TypeScript file that is loaded by require imports CommonJS by name and by default", () => {
  const { folder, module } = newProject(
    "module.cts",
    `const { action } = require("quorate")
    const { next } = require("./helper.ts")
    module.exports = ${counter("draft.count = next(draft.count)")}`,
  )
  fileIn(
    folder,
    "helper.ts",
    `import tiny, { sum } from "tiny"\nexport const next = (n: number) => tiny.sum(n, sum(0, 1))`,
  )
  expectFourStates(module)
})

const asCommonJs = `const { action } = require("quorate"); const { current, original } = require("immer"); module.exports =`
const asEsModule = `import { action } from "quorate"; import { current, original } from "immer"; export default`

test.each([
  ["module.cjs", asCommonJs],
  ["module.ts", asEsModule],
])("immer's original and current work in %s", (name, start) => {
  const effect = "draft.count += 2; draft.count = (original(draft).count + current(draft).count) / 2"
  expectFourStates(newProject(name, `${start} ${counter(effect)}`).module)
})

test.each([undefined, "staging"])("each thread of a module, and an adapter program, see NODE_ENV=%s", (NODE_ENV) => {
  const record = `require("node:fs").appendFileSync(__filename + ".seen", process.env.NODE_ENV + "\\n")`
  const { folder, module } = newProject("module.cjs", `${asCommonJs} ${counter("draft.count++")}; ${record}`)
  expectFourStates(module, ["--workers=2"], NODE_ENV)
  expect(readFileSync(`${module}.seen`, "utf8")).toBe(`${NODE_ENV}\n`.repeat(2))

  const adapter = fileIn(folder, "adapter.cjs", record)
  run(["test", "--adapter", "--", process.execPath, adapter], NODE_ENV)
  expect(readFileSync(`${adapter}.seen`, "utf8")).toMatch(new RegExp(`^(${NODE_ENV}\n)+$`))
})
