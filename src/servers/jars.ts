import { spawnSync } from "node:child_process"
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs"
import { homedir } from "node:os"
import { delimiter, dirname, join, resolve } from "node:path"
import { QuorateError } from "../errors.ts"
import { packageRoot } from "../spec/package-root.ts"
import type { Release } from "./releases.ts"

export interface Jars {
  readonly folder: string
  /** The jars, and before them the folder with the logging configuration. */
  readonly classpath: string
}

const needed =
  "Real servers need Java 17 or later and Maven. On Debian or Ubuntu: apt-get install openjdk-17-jdk-headless maven. " +
  "On macOS: brew install openjdk@17 maven."

/** The jars of a release, from Maven Central. They are downloaded once, and `say` gets a line before that. */
export function jarsOf(release: Release, say = (line: string): void => void process.stderr.write(`${line}\n`)): Jars {
  const [, product, version] = /^(kafka|zookeeper)-(\d+\.\d+\.\d+)$/.exec(release) ?? []
  if (product === undefined || version === undefined)
    throw new QuorateError("USAGE", `${release} is no release. Name one such as kafka-4.4.0.`)
  checkJava()
  const recipe = join(packageRoot, "spec/releases", product)
  const folder = join(cacheFolder(), release)
  if (!existsSync(folder)) {
    run("mvn", ["--version"])
    say(`Downloading ${release} with Maven into ${folder}. This happens once, and can take a few minutes.`)
    download(release, version, recipe, folder)
  }
  return { folder, classpath: [recipe, join(folder, "*")].join(delimiter) }
}

/** An installed package may be read-only, and an update replaces it. So only a checkout keeps the jars in its own folder. */
export function cacheFolder(env: NodeJS.ProcessEnv = process.env, root = packageRoot): string {
  if (env.QUORATE_CACHE) return resolve(env.QUORATE_CACHE)
  if (existsSync(join(root, "src/servers"))) return join(root, "node_modules/.cache/quorate")
  return resolve(env.XDG_CACHE_HOME || join(homedir(), ".cache"), "quorate")
}

/** Runs a program to its end. */
function run(program: "java" | "mvn", args: readonly string[]): { readonly isOk: boolean; readonly printed: string } {
  const { error, status, stdout, stderr } = spawnSync(program, args, { encoding: "utf8" })
  if (error === undefined) return { isOk: status === 0, printed: stdout + stderr }
  const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT"
  const trouble = isMissing ? "was not found" : `did not run (${error.message})`
  throw new QuorateError("USAGE", `${program} ${trouble}. ${needed}`, { cause: error })
}

function checkJava(): void {
  const major = /^\w+ (\d+)/.exec(run("java", ["--version"]).printed)?.[1]
  if (!(Number(major) >= 17)) throw new QuorateError("USAGE", `The java on the path is not Java 17 or later. ${needed}`)
}

function download(release: Release, version: string, recipe: string, folder: string): void {
  const unfinished = newFolderIn(dirname(folder))
  // Maven writes beside the pom.
  const pom = join(unfinished, "pom.xml")
  const properties = [
    `-DoutputDirectory=${unfinished}`,
    `-Drelease=${version}`,
    `-Dmajor=${Number.parseInt(version, 10)}`,
  ]
  const maven = (...args: readonly string[]): void => {
    const { isOk, printed } = run("mvn", ["-q", "-B", "-f", pom, ...properties, ...args])
    if (isOk) return
    const reason = /ERROR\S* (.*)/.exec(printed)?.[1] ?? printed.trim()
    throw new QuorateError(
      "UNREACHABLE",
      `Maven could not download ${release}. Check its name and the network.\n${reason}`,
    )
  }
  try {
    copyFileSync(join(recipe, "pom.xml"), pom)
    maven("dependency:copy-dependencies", "-DincludeScope=runtime")
    const messages = ["-DincludeArtifactIds=kafka-clients", "-Dmdep.unpack.includes=common/message/*.json"]
    if (release.startsWith("kafka")) maven("dependency:unpack-dependencies", ...messages)
    // Another run may have been faster.
    if (!existsSync(folder)) renameSync(unfinished, folder)
  } finally {
    rmSync(unfinished, { recursive: true, force: true })
  }
}

function newFolderIn(cache: string): string {
  try {
    mkdirSync(cache, { recursive: true })
    return mkdtempSync(join(cache, "download-"))
  } catch (error) {
    throw new QuorateError("FILE", `Cannot write to ${cache}. Set QUORATE_CACHE to a folder for the jars.`, {
      cause: error,
    })
  }
}
