import { existsSync, readdirSync, realpathSync, statSync } from "node:fs"
import { join } from "node:path"
import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { packageRoot } from "../../support/package-root.ts"

/** A scenario file, and the name to print for it. */
export interface LocatedFile {
  readonly path: string
  readonly shownAs: string
}

const folder = "spec/scenarios"

/**
 * Finds a scenario file by its path, or a bundled scenario by its name.
 *
 * @example
 * const scenario = readScenario(findScenario("kip-101").path, systems)
 */
export function findScenario(given: string, root = packageRoot): LocatedFile {
  const isFile = statSync(given, { throwIfNoEntry: false })?.isFile() ?? false
  if (isFile) return { path: given, shownAs: given }
  const names = listScenarioNames(root)
  const name = given.replace(/^(\.\/)?spec\/scenarios\//, "").replace(/\.ya?ml$/, "")
  if (names.includes(name)) return scenarioFile(name, root)
  if (existsSync(given)) return { path: given, shownAs: given }
  if (/\.ya?ml$/.test(given) && !given.startsWith(folder))
    throw new QuorateError("FILE", `${given}: there is no such file${formatSuggestion(name, names)}`)
  throw new QuorateError("UNKNOWN_SCENARIO", `expected a scenario, found ${given}${formatSuggestion(name, names)}`)
}

/** The names of the scenarios that come with this package, in order. */
export function listScenarioNames(root = packageRoot): readonly string[] {
  const all = existsSync(join(root, folder))
    ? readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    : []
  return all
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => file.slice(0, -".yaml".length).replaceAll("\\", "/"))
    .toSorted()
}

/**
 * The file of a scenario of this package. It is shown by its path within the package, unless that path leads to another file
 * from the working directory: a report and the commands that it suggests must not name the user's file.
 */
export function scenarioFile(name: string, root = packageRoot): LocatedFile {
  const inPackage = `${folder}/${name}.yaml`
  const path = join(root, inPackage)
  const isAmbiguous = existsSync(inPackage) && ![root, packageRoot].some(isWorkingDirectory)
  return { path, shownAs: isAmbiguous ? path : inPackage }
}

const isWorkingDirectory = (path: string): boolean => realpathSync(path) === process.cwd()
