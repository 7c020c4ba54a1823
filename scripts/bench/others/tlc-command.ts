import { copyFileSync, existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { notInstalled } from "./checker.ts"

/** A published specification. It is not ours, so the user says where it is. */
export interface TlaSpecification {
  /** The environment variable that names its folder. */
  readonly variable: string
  readonly module: string
  readonly repository: string
}

const { TLA2TOOLS: classPath = "" } = process.env

/** What to do if TLC cannot run a specification here, or null. */
export function missingForTlc({ variable, module, repository }: TlaSpecification): string | null {
  if (classPath === "") return "set TLA2TOOLS to the path of tla2tools.jar, of github.com/tlaplus/tlaplus/releases"
  if (!existsSync(join(process.env[variable] ?? ".", module)))
    return `set ${variable} to the folder of ${module} in a clone of ${repository}`
  return notInstalled([["java", "-version", "default-jre-headless"]])
}

/**
 * Copies a specification into `directory`, and returns the command that runs TLC there. The directory is also TLC's home,
 * with the file that keeps it from sending usage statistics.
 */
export function prepareTlc({ variable, module }: TlaSpecification, directory: string): readonly [string, ...string[]] {
  const folder = process.env[variable] ?? "."
  const copied = readdirSync(folder).filter((file) => /\.(tla|cfg)$/.test(file))
  for (const file of copied) copyFileSync(join(folder, file), join(directory, file))
  mkdirSync(join(directory, ".tlaplus"))
  writeFileSync(join(directory, ".tlaplus", "esc.txt"), "NO_STATISTICS\n")
  const jvm = ["-XX:+UseParallelGC", `-Duser.home=${directory}`, "-cp", classPath]
  return ["java", ...jvm, "tlc2.TLC", module, "-metadir", join(directory, "states")]
}
