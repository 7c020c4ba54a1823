// A contributor's own classes, which come before Kafka's jars. The JVM ignores a wrong path on its class path, and a
// verdict would then be about the unmodified Kafka. So each path is checked, and the JVM logs what it loads from there.

import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs"
import { delimiter, join, resolve, sep } from "node:path"
import { fileURLToPath } from "node:url"
import { jdkProgram, runTool, SetupError } from "./tools.ts"

/** The most class names that a note lists. */
const namesMax = 5

/** Returns the real path of a folder or a jar that has classes of Kafka. */
export function resolveOwnClasses(path: string): string {
  const refuse = (problem: string): SetupError => new SetupError("usage", `--classes ${path}: ${problem}`)
  if (!existsSync(path)) throw refuse("there is no such folder or jar.")
  const real = realpathSync(path)
  if (real.includes(delimiter)) throw refuse(`a path on Java's class path cannot contain "${delimiter}".`)
  if (listEntries(real).some((entry) => /^org\/apache\/kafka\/.*\.class$/.test(entry))) return real
  throw refuse(
    "it has no class in org/apache/kafka. Name a jar, or the folder that contains org, such as raft/build/classes/java/main.",
  )
}

function listEntries(path: string): readonly string[] {
  if (statSync(path).isFile()) return runTool(jdkProgram("jar"), ["--list", "--file", path]).printed.split(/\r?\n/)
  if (!existsSync(join(path, "org"))) return []
  const entries = readdirSync(join(path, "org"), { recursive: true, encoding: "utf8" })
  return entries.map((entry) => `org/${entry.replaceAll(sep, "/")}`)
}

/**
 * Makes each JVM that starts from now on write the classes that it loads to a file in this folder.
 * The flag is not in the adapter's command, because a report prints that command for a later replay.
 */
export function logLoadedClasses(logFolder: string): void {
  const flag = `'-Xlog:class+load:file="${join(logFolder, "%p.log")}":none:filecount=0'`
  process.env.JDK_JAVA_OPTIONS = `${process.env.JDK_JAVA_OPTIONS ?? ""} ${flag}`
}

/** The top-level classes that were loaded from a path. Undefined if no JVM has started. */
export function listLoadedClasses(logFolder: string, path: string): readonly string[] | undefined {
  const logs = readdirSync(logFolder).map((name) => readFileSync(join(logFolder, name), "utf8"))
  if (logs.length === 0) return undefined
  const names = [...logs.join("\n").matchAll(/^\S*\.([^.$\s]+)\S* source: (file:.*?)\r?$/gm)]
    .filter(([, , source = ""]) => resolve(fileURLToPath(source)) === path)
    .map(([, name = ""]) => name)
  return [...new Set(names)].sort()
}

export function describeLoadedClasses(path: string, names: readonly string[]): string {
  if (names.length === 0) return `No class of ${path} was used, so the verdict says nothing about it.`
  const more = names.length > namesMax ? ` and ${names.length - namesMax} more` : ""
  return `Used your own classes from ${path}: ${names.slice(0, namesMax).join(", ")}${more}`
}
