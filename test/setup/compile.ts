// Vitest would transform each module by itself in each run, and turn each use of an import into a call. So it gets only the test
// files. The other modules are compiled to `.compiled`, where Node loads them itself, in threads and child processes too.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs"
import { dirname, join, relative, resolve } from "node:path"
import { fileURLToPath, pathToFileURL } from "node:url"
import { transform } from "esbuild"
import type { Plugin } from "vitest/config"
import type { TestProject } from "vitest/node"
import { hasTools } from "../../scripts/has-tools.ts"
import { compiled, compiledFolder } from "./compiled.ts"

const self = fileURLToPath(import.meta.url)
const root = dirname(compiledFolder)
const folders = ["src", ...(hasTools ? ["tools"] : []), "properties", "conformance", "examples", "scripts", "test"]
const library = hasTools ? "tools/index.ts" : "src/index.ts"

const isTestFile = (path: string): boolean => path.endsWith(".test.ts")

const filesIn = (folder: string, suffix: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(suffix))
    .map((path) => join(folder, path))

async function compile(source: string): Promise<void> {
  const target = compiled(source)
  const changed = Math.max(statSync(source).ctimeMs, statSync(self).ctimeMs)
  if (existsSync(target) && statSync(target).mtimeMs > changed) return
  const { code } = await transform(readFileSync(source, "utf8"), {
    loader: "ts",
    target: "node26",
    sourcefile: relative(dirname(target), source),
    sourcemap: "inline",
    sourcesContent: false,
  })
  const linked = code
    .replaceAll(/\b((?:from |import[ (])"\.[^"]*)\.ts"/g, '$1.js"')
    .replaceAll(/ from "quorate";$/gm, ` from "${pathToFileURL(compiled(library))}";`)
  // Another run may be reading the file.
  const temporary = `${target}.${process.pid}`
  mkdirSync(dirname(target), { recursive: true })
  writeFileSync(temporary, linked)
  renameSync(temporary, target)
}

/** Compiles the modules that have changed, and removes those that are gone. */
async function compileAll(): Promise<void> {
  const sources = folders.flatMap((folder) => filesIn(join(root, folder), ".ts")).filter((path) => !isTestFile(path))
  await Promise.all(sources.map(compile))
  const targets = new Set(sources.map(compiled))
  for (const path of filesIn(compiledFolder, ".js")) if (!targets.has(path)) rmSync(path, { force: true })
}

/** Vitest calls this before the tests. */
export function setup(project: TestProject): Promise<void> {
  project.onTestsRerun(compileAll)
  return compileAll()
}

/** Leads the imports of tests to the compiled modules. In watch mode they lead to the sources, so that vitest knows what to run again. */
export function compiledImports(): Plugin {
  let isWatching = false
  return {
    name: "compiled-imports",
    enforce: "pre",
    configureVitest({ vitest }) {
      isWatching = vitest.config.watch
    },
    resolveId(id, importer = "") {
      // Examples import what a user does.
      const source = id === "quorate" ? join(root, library) : /^\..*\.ts$/.test(id) && resolve(dirname(importer), id)
      if (source === false) return null
      return isTestFile(importer) && !isWatching ? compiled(source) : source
    },
  }
}
