import { posix } from "node:path"
import { expect, test } from "vitest"
import { isTest, projectFiles } from "../../test/project-files.ts"

type Import = readonly [from: string, to: string]

/** Every import and export from a file of the engine. Those of types count too, which the linter lets pass. */
const imports = projectFiles()
  .filter((file) => file.path.startsWith("src/engine/") && !isTest(file))
  .flatMap(({ path, text }) =>
    Array.from(
      text.matchAll(/(?:from |import\(?\s*)"(\.[^"]+?)(?:\.ts)?"/g),
      ([, to]): Import => [path, posix.join(posix.dirname(path), `${to}.ts`)],
    ),
  )

/** The imports that are part of a cycle, or lead from one cycle to another. */
function inCycles(all: readonly Import[]): readonly Import[] {
  const [importing, imported] = [new Set(all.map(([from]) => from)), new Set(all.map(([, to]) => to))]
  const left = all.filter(([from, to]) => imported.has(from) && importing.has(to))
  return left.length === all.length ? all : inCycles(left)
}

/** A file directly in `src/engine` stands for itself. */
const folderOf = (path: string): string => (posix.dirname(path) === "src/engine" ? path : posix.dirname(path))

test("no files of the engine import each other, directly or through others", () => {
  expect(imports.length).toBeGreaterThan(400)
  expect(inCycles(imports)).toEqual([])
})

test("no folders of the engine import each other", () => {
  const ofFolders = imports.map(([from, to]): Import => [folderOf(from), folderOf(to)])
  expect(inCycles(ofFolders.filter(([from, to]) => from !== to))).toEqual([])
})

test("a cycle is found", () => {
  const back: Import = ["src/engine/story.ts", "src/engine/model.ts"]
  expect(inCycles([...imports, back])).toContainEqual(back)
})
