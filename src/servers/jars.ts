import { execFileSync } from "node:child_process"
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs"
import { delimiter, join } from "node:path"
import { QuorateError } from "../errors.ts"
import { packageRoot } from "../spec/package-root.ts"

export const releases = ["zookeeper-3.9.4", "kafka-3.9.1", "kafka-4.4.0"] as const

export type Release = (typeof releases)[number]

export function isRelease(text: string): text is Release {
  return releases.some((release) => release === text)
}

const recipes = join(packageRoot, "spec/releases")
const cache = join(packageRoot, "node_modules/.cache/quorate")

const needed =
  "Real servers need Java 17 or later and Maven. On Debian or Ubuntu: apt-get install openjdk-17-jdk-headless maven. " +
  "On macOS: brew install openjdk@17 maven."

/** Runs a program to its end, and returns what it printed. */
function run(program: "java" | "mvn", args: readonly string[]): string {
  try {
    return execFileSync(program, args, { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT")
      throw new QuorateError("USAGE", `${program} was not found. ${needed}`, { cause: error })
    throw error
  }
}

function checkJava(): void {
  const major = /^\w+ (\d+)/.exec(run("java", ["--version"]))?.[1]
  if (!(Number(major) >= 17)) throw new QuorateError("USAGE", `The java on the path is not Java 17 or later. ${needed}`)
}

export interface Jars {
  readonly folder: string
  /** The jars, and before them the folder of the release with its logging configuration. */
  readonly classpath: string
}

/** The jars of a release, from Maven Central. They are downloaded once. */
export function jarsOf(release: Release): Jars {
  checkJava()
  const folder = join(cache, release)
  if (!existsSync(folder)) download(release, folder)
  return { folder, classpath: [join(recipes, release), join(folder, "*")].join(delimiter) }
}

function download(release: Release, folder: string): void {
  mkdirSync(cache, { recursive: true })
  const unfinished = mkdtempSync(join(cache, "download-"))
  // Maven writes beside the pom.
  const pom = join(unfinished, "pom.xml")
  copyFileSync(join(recipes, release, "pom.xml"), pom)
  const maven = (...args: readonly string[]) =>
    run("mvn", ["-q", "-B", "-f", pom, `-DoutputDirectory=${unfinished}`, ...args])
  try {
    maven("dependency:copy-dependencies", "-DincludeScope=runtime")
    const messages = ["-DincludeArtifactIds=kafka-clients", "-Dmdep.unpack.includes=common/message/*.json"]
    if (release.startsWith("kafka")) maven("dependency:unpack-dependencies", ...messages)
    renameSync(unfinished, folder)
  } finally {
    rmSync(unfinished, { recursive: true, force: true })
  }
}
