import { existsSync, readdirSync } from "node:fs"
import { join } from "node:path"
import { findEntry, readBugs } from "../spec/bugs.ts"
import type { LocatedFile } from "../spec/find-scenario.ts"

const folder = "traces"

/**
 * A trace by its path, or one that comes with this package: by its path there (`traces/bugs/KIP-101.yaml`), or by the name
 * of its property or published bug (`KIP-101`), if only one file is called like that, or one is of the model `cluster`.
 * A bug's other ids work too.
 */
export function findTrace(given: string, root: string): LocatedFile {
  if (existsSync(given)) return { path: given, shownAs: given }
  const name = given.replace(/^(\.\/)?traces\//, "").replace(/\.ya?ml$/, "")
  const files = listShippedTraces(root)
  const called = files.filter((file) => file.endsWith(`/${name}.yaml`))
  const file =
    files.find((one) => one === `${name}.yaml` || one === `cluster/${name}.yaml`) ??
    (called.length === 1 ? called[0] : findBugTrace(name, root))
  return file === undefined
    ? { path: given, shownAs: given }
    : { path: join(root, folder, file), shownAs: `${folder}/${file}` }
}

function findBugTrace(name: string, root: string): string | undefined {
  const bugs = join(root, "spec/bugs")
  const bug = existsSync(bugs)
    ? findEntry(name.replace(/^(.*quorate\/traces\/)?bugs\//, ""), readBugs(bugs))
    : undefined
  return bug && `bugs/${bug.id}.yaml`
}

/** The trace files of the package, by their paths below `traces`. */
export function listShippedTraces(root: string): readonly string[] {
  if (!existsSync(join(root, folder))) return []
  return listYamlFiles(join(root, folder))
}

/** Lists the files below a folder. Node's option `recursive` is slower, because it makes a system call for each file. */
const listYamlFiles = (path: string): readonly string[] =>
  readdirSync(path, { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return listYamlFiles(join(path, entry.name)).map((file) => `${entry.name}/${file}`)
    return entry.name.endsWith(".yaml") ? [entry.name] : []
  })
