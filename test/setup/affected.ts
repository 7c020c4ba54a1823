// Finds the test files that a change can affect, for `vitest run --changed` and `vitest related`.
//
// Vitest cannot do that here. Its graph of imports leads to `.compiled`, where no changed file lies, and it knows neither the data
// that the code reads nor the command that a test starts. If in doubt, this file selects a test rather than leaving it out.
import { posix, relative } from "node:path"
import type { Plugin } from "vitest/config"
import type { Vitest } from "vitest/node"
import { packageRoot } from "../../src/support/package-root.ts"
import { isTest, type ProjectFile, projectFiles } from "../helpers/project-files.ts"

const isModule = (path: string): boolean => /\.(tsx?|js)$/.test(path)
const isPage = (path: string): boolean => path.endsWith(".md")

/** Stands for all Markdown pages in the graph, because tests put the path of a page together in many ways. */
const anyPage = "*.md"

/** Stands for all files. A module that lists the files of the project can read any of them. */
const anyFile = "*"

/** What a module uses without importing it. */
const hiddenInputs: Readonly<Record<string, readonly string[]>> = {
  "scripts/bundled-command.ts": ["scripts/bundle.js", "tools/bin.ts", "tools/worker.ts"],
  "test/helpers/project-files.ts": [anyFile],
}

/** Imports of types do not exist when a test runs. */
const typeImports = /^(import|export) type \{[^}]*\} from "[^"]*"/gm

/** The modules that a module imports, or whose path it names, as `compiled("src/cli/bin.ts")` and the bundler's entries do. */
function listInputs(file: ProjectFile): readonly string[] {
  const { path, text } = file
  const code = text.replaceAll(typeImports, "")
  const named = (code.match(/(?<=")[\w./-]+\.(tsx?|js)(?=")/g) ?? []).map((name) =>
    name.startsWith(".") ? posix.join(posix.dirname(path), name) : name,
  )
  const library = code.includes(' from "quorate"') ? ["src/index.ts", "tools/index.ts"] : []
  const readsPages = (isTest(file) || path.startsWith("scripts/")) && /\.md\b/.test(code)
  return [...named, ...library, ...(readsPages ? [anyPage] : []), ...(hiddenInputs[path] ?? [])]
}

/**
 * Whether a change can affect every test. That holds for the setup of vitest, and for a file that is neither a module nor a page,
 * such as one in `spec` or `traces`: no import says who reads it.
 */
const affectsAll = (path: string): boolean =>
  path === "vitest.config.ts" || path.startsWith("test/setup/") || !(isModule(path) || isPage(path))

/** The test files among `files` that depend on a changed file. All paths are relative to the project. */
export function listAffectedTests(changed: readonly string[], files: readonly ProjectFile[]): readonly string[] {
  const tests = files.map(({ path }) => path).filter((path) => path.endsWith(".test.ts"))
  if (changed.length === 0) return []
  if (changed.some(affectsAll)) return tests

  const users = new Map<string, string[]>()
  for (const file of files.filter(({ path }) => isModule(path)))
    for (const input of listInputs(file)) users.set(input, [...(users.get(input) ?? []), file.path])

  const affected = new Set([anyFile, ...changed.map((path) => (isPage(path) ? anyPage : path))])
  // The loop also visits what it adds to the set.
  for (const path of affected) for (const user of users.get(path) ?? []) affected.add(user)
  return tests.filter((path) => affected.has(path))
}

async function findAffectedTests({ config, vcs }: Vitest): Promise<readonly string[]> {
  // Git does not use the resolver.
  const options = { root: config.root, changedSince: config.changed, resolver: { getDependencies: async () => [] } }
  const changed = config.related ?? (await vcs.findChangedFiles(options))
  const paths = changed.map((path) => relative(packageRoot, path).replaceAll("\\", "/"))
  return listAffectedTests(paths, projectFiles())
}

/** Narrows each suite to its affected files, in place of vitest's own selection. All suites share one plugin, and so one search. */
export function affectedTests(): Plugin {
  let search: Promise<readonly string[]> | undefined
  return {
    name: "affected-tests",
    async configureVitest({ vitest, project }) {
      const { config } = vitest
      // In watch mode, imports lead to the sources, and vitest follows them.
      if (config.watch) return
      if (config.changed || config.related !== undefined) search ??= findAffectedTests(vitest)
      if (search === undefined) return
      const tests = await search
      project.config.include = tests.filter((path) => project.matchesTestGlob(posix.join(config.root, path)))
      config.changed = false
      delete config.related
    },
  }
}
