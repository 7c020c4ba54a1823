import { readFileSync } from "node:fs"
import { join, posix } from "node:path"
import { expect, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { projectFiles } from "../helpers/project-files.ts"
import { layers } from "./table.ts"

type Import = readonly [from: string, to: string]

const short = (path: string) => path.replace(/^src\//, "")

const importsIn = (path: string, text: string) =>
  Array.from(
    text.matchAll(/(?:^(?:import|export|\}).* from |^import |\bimport\(\s*)"([^"]+)"/gm),
    ([, to = ""]): Import => [short(path), to.startsWith(".") ? short(posix.join(posix.dirname(path), to)) : to],
  )

const imports = ["src", "tools", "properties", "examples"]
  .flatMap((folder) => projectFiles(folder))
  .filter(({ path }) => /(?<!\.test)\.tsx?$|^examples.*\.ts$/.test(path))
  .flatMap(({ path, text }) => importsIn(path, text))

const isIn = (path: string, name: string) => path.startsWith(name) && "/.:".includes(path.charAt(name.length))
const rowsOf = (path: string) => layers.filter(([part]) => isIn(path, part))
const namesIn = (row: string) => row.split(" ").filter(Boolean)

const refused = (all: readonly Import[]) =>
  all.filter(([from, to]) =>
    rowsOf(from).every((row) => row !== rowsOf(to).at(-1) && !namesIn(row[1]).some((name) => isIn(to, name))),
  )

test("each import is in the table of test/layers/table.ts", () => {
  expect(imports.length).toBeGreaterThan(7000)
  expect(refused(imports)).toEqual([])
})

test("a row names only parts above it, and only what is imported", () => {
  const odd = layers.flatMap(([part, row], at) =>
    namesIn(row)
      .filter(
        (name) =>
          layers.slice(at).some(([later]) => isIn(later, name) || isIn(name, later)) ||
          !imports.some(([from, to]) => isIn(from, part) && isIn(to, name)),
      )
      .map((name) => `${part}: ${name}`),
  )
  expect(odd).toEqual([])
})

test.each([
  ["src/engine/a.ts", 'import { readFileSync } from "node:fs"'],
  ["src/engine/a.ts", 'import "../support/file.ts"'],
  ["src/model/a.ts", 'import "./broker/index.ts"'],
  ["src/model/broker/a.ts", 'import type { A } from "../kraft/index.ts"'],
  ["src/model/zk-mode/a.ts", 'export * from "../zookeeper/state.ts"'],
  ["tools/strict/a.ts", 'import {\n  a,\n} from "../../src/model/broker/index.ts"'],
  ["src/oracle/history/a.ts", 'import "../../../tools/strict/kafka/index.ts"'],
  ["src/cli/a.ts", 'const a = await import("../../tools/serve/cli/command.ts")'],
  ["tools/wire/a.ts", 'const a = await import("../../src/commands/survive/survive.ts")'],
  ["src/commands/check/a.ts", 'import "../../cli/io.ts"'],
  ["tools/chaos/a.ts", 'import "../serve/server.ts"'],
  ["src/unlisted/a.ts", 'import "../engine/index.ts"'],
  ["examples/a/a.ts", 'import "../../src/index.ts"'],
])("%s cannot say %j", (path, text) => {
  expect(refused(importsIn(path, text))).toHaveLength(1)
})

test("no file of the core imports a tool, not even a test", () => {
  const ofCore = ["src", "properties"]
    .flatMap((folder) => projectFiles(folder))
    .flatMap(({ path, text }) => importsIn(path, text))
  expect(ofCore.length).toBeGreaterThan(7000)
  expect(ofCore.filter(([, to]) => isIn(to, "tools"))).toEqual([])
})

test("the model and the driver of a served cluster know no sockets", () => {
  const inner = ["tools/serve/model", "tools/serve/driver"]
  const isOutside = (to: string) =>
    ["tools", "node"].some((part) => isIn(to, part)) && !inner.some((part) => isIn(to, part))
  expect(imports.filter(([from, to]) => inner.some((part) => isIn(from, part)) && isOutside(to))).toEqual([])
})

test("the diagram in layers.md shows each folder above those that it imports", () => {
  const page = readFileSync(join(packageRoot, "docs/internals/layers.md"), "utf8")
  const lines = /```text\n(.*?)```/s.exec(page)?.[1]?.split("\n") ?? []
  const folderOf = (path: string) => path.replace(/[/.].*/, "")
  // The names end where the description begins, with a capital letter.
  const lineOf = (path: string) =>
    lines.findIndex((line) => namesIn(line.replace(/[A-Z].*/, "")).includes(folderOf(path)))
  const code = projectFiles("src").filter(({ path }) => !path.endsWith(".md"))
  const folders = [...new Set(code.map(({ path }) => folderOf(short(path)))), "properties", "tools"]
  expect(folders.filter((folder) => lineOf(folder) < 0)).toEqual([])
  const between = imports.filter(([from, to]) => folderOf(from) !== folderOf(to) && folders.includes(folderOf(to)))
  expect(between.filter(([from, to]) => lineOf(from) >= lineOf(to))).toEqual([])
})

/** The imports that are part of a cycle, or lead from one cycle to another. */
function inCycles(all: readonly Import[]): readonly Import[] {
  const importing = new Set(all.map(([from]) => from))
  const imported = new Set(all.map(([, to]) => to))
  const left = all.filter(([from, to]) => imported.has(from) && importing.has(to))
  return left.length === all.length ? all : inCycles(left)
}

/** For an import between two folders of one parent, at any depth, those folders. `properties` and `tools` count as folders of `src`. */
function betweenSiblings([from, to]: Import): readonly Import[] {
  const [own = [], other = []] = [from, to].map((path) => path.split("/").slice(0, -1))
  const depth = own.findIndex((name, at) => name !== other[at]) + 1
  if (depth === 0 || depth > other.length) return []
  return [[own.slice(0, depth).join("/"), other.slice(0, depth).join("/")]]
}

const listFolderCycles = (all: readonly Import[]): readonly string[] => [
  ...new Set(inCycles(all.flatMap(betweenSiblings)).map(([from, to]) => `${from} imports ${to}`)),
]

test("no folders with the same parent import each other, directly or through a third", () => {
  expect(listFolderCycles(imports)).toEqual([])
})

test.each([
  ["src/support/secrets/a.ts", "../yaml/library.ts", "support/secrets imports support/yaml"],
  [
    "src/model/zookeeper/serving/a.ts",
    "../peer/actions/index.ts",
    "model/zookeeper/serving imports model/zookeeper/peer",
  ],
  ["properties/kafka/a.ts", "../kraft/index.ts", "properties/kafka imports properties/kraft"],
  ["tools/chaos/cluster/real/a.ts", "../../search/check.ts", "tools/chaos/cluster imports tools/chaos/search"],
])("an import in %s of %s makes a cycle of folders", (path, to, found) => {
  expect(listFolderCycles(imports)).not.toContain(found)
  expect(listFolderCycles([...imports, ...importsIn(path, `import type { A } from "${to}"`)])).toContain(found)
})

test("a cycle of three folders is found", () => {
  const ring: readonly Import[] = [
    ["a/b/one.ts", "a/c/one.ts"],
    ["a/c/deep/two.ts", "a/d/one.ts"],
    ["a/d/two.ts", "a/b/two.ts"],
  ]
  expect(listFolderCycles(ring)).toEqual(["a/b imports a/c", "a/c imports a/d", "a/d imports a/b"])
  expect(listFolderCycles(ring.slice(1))).toEqual([])
})

// The linter rejects cycles everywhere, but lets those of types pass.
test.each(["engine", "driver", "commands/check", "cli/check", "tools/chaos", "adapters"])(
  "no files of %s import each other's types",
  (part) => {
    const inside = imports.filter((ends) => ends.every((path) => isIn(path, part)))
    expect(inCycles(inside)).toEqual([])
    expect(inCycles([...inside, ...inside.slice(0, 1).map(([from, to]): Import => [to, from])])).not.toEqual([])
  },
)

test("no folders of the engine import each other, and only its random runs use fast-check", () => {
  // The files beside the folders come before or after them, so each counts alone.
  const isAlone = (path: string) => ["engine", "engine/random"].includes(posix.dirname(path))
  const folderOf = (path: string) => (isAlone(path) ? path : posix.dirname(path))
  const ofEngine = imports.filter(([from]) => isIn(from, "engine"))
  const ofFolders = ofEngine.map(([from, to]): Import => [folderOf(from), folderOf(to)])
  const unite = (end: string) => (isIn(end, "engine/random") ? "engine/random" : end)
  const withoutStages = ofFolders.map(([from, to]): Import => [unite(from), unite(to)])
  for (const all of [ofFolders, withoutStages]) expect(inCycles(all.filter(([from, to]) => from !== to))).toEqual([])
  expect(ofEngine.filter(([from, to]) => to === "fast-check" && !isIn(from, "engine/random"))).toEqual([])
})
