// Downloads the jars of a Kafka or ZooKeeper release with Maven, and keeps them in a cache folder.

import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs"
import { delimiter, dirname, join } from "node:path"
import { userCacheFolder } from "../../src/support/cache-folder.ts"
import { QuorateError } from "../../src/support/errors.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { checkMachine, readProgramVersion } from "./java.ts"
import type { ServerRelease } from "./releases.ts"
import { ServerProcesses } from "./server-processes.ts"

export interface ReleaseJars {
  readonly folder: string
  /** The jars, and the folder with the logging configuration. A class archive works only if the jars come first. */
  readonly classpath: string
}

/**
 * The jars of a release, from Maven Central. They are downloaded if one is missing or has another size, and `say` gets
 * a line before that.
 */
export async function ensureJars(
  release: ServerRelease,
  say = (line: string): void => {
    process.stderr.write(`${line}\n`)
  },
): Promise<ReleaseJars> {
  const [, product, version] = /^(kafka|zookeeper)-(\d+\.\d+\.\d+|0\.\d+\.\d+\.\d+)$/.exec(release) ?? []
  if (product === undefined || version === undefined)
    throw new QuorateError("USAGE", `${release} is not a release. Name one such as kafka-4.4.0.`)
  checkMachine()
  // The folder with the `pom.xml` that lists the jars, and for Kafka with the logging configuration.
  const recipe = join(packageRoot, "spec/releases", product)
  const folder = join(cacheFolder(), release)
  if (!isIntact(folder)) {
    readProgramVersion("mvn")
    say(`Downloading ${release} with Maven into ${folder}. This happens once, and can take a few minutes.`)
    await download(release, version, recipe, folder)
  }
  return { folder, classpath: [join(folder, "*"), recipe].join(delimiter) }
}

/**
 * An installed package may be read-only, and an update replaces it. So only a checkout keeps the jars in its own
 * folder.
 */
export function cacheFolder(env: NodeJS.ProcessEnv = process.env, root = packageRoot): string {
  const isCheckout = existsSync(join(root, "tools/real-servers"))
  return isCheckout && !env.QUORATE_CACHE ? join(root, "node_modules/.cache/quorate") : userCacheFolder(env)
}

/** Has the result of `listJars` at the end of the download. */
const manifestName = "jars.txt"

const listJars = (folder: string): string =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".jar"))
    .sort()
    .map((name) => `${name} ${statSync(join(folder, name)).size}\n`)
    .join("")

function isIntact(folder: string): boolean {
  const manifest = join(folder, manifestName)
  return existsSync(manifest) && readFileSync(manifest, "utf8") === listJars(folder)
}

async function download(release: ServerRelease, version: string, recipe: string, folder: string): Promise<void> {
  const processes = new ServerProcesses(newFolderIn(dirname(folder)))
  const unfinished = processes.home("jars")
  // Maven writes beside the pom.
  const pom = join(unfinished, "pom.xml")
  const properties = [
    `-DoutputDirectory=${unfinished}`,
    `-Drelease=${version}`,
    `-Dmajor=${Number.parseInt(version, 10)}`,
    // Kafka has builds for Scala 2.13 since 2.4.
    ...(/^([01]|2\.[0-3])\./.test(version) ? ["-Dscala=2.12"] : []),
  ]
  const maven = async (...args: readonly string[]): Promise<void> => {
    const { isOk, printed } = await processes.run(
      "maven",
      ["-q", "-B", "--strict-checksums", "-f", pom, ...properties, ...args],
      "mvn",
    )
    if (isOk) return
    const reason = /ERROR\S* (.*)/.exec(printed)?.[1] ?? printed.trim()
    throw new QuorateError(
      "UNREACHABLE",
      `Maven could not download ${release}. Check its name and the network. A mirror or proxy belongs in ~/.m2/settings.xml.\n${reason}`,
    )
  }
  try {
    copyFileSync(join(recipe, "pom.xml"), pom)
    await maven("dependency:copy-dependencies", "-DincludeScope=runtime")
    // Kafka's message schemas are unpacked too, because a test compares the project's own client with them.
    const messages = ["-DincludeArtifactIds=kafka-clients", "-Dmdep.unpack.includes=common/message/*.json"]
    if (release.startsWith("kafka")) await maven("dependency:unpack-dependencies", ...messages)
    writeFileSync(join(unfinished, manifestName), listJars(unfinished))
    // Another run may have been faster.
    if (isIntact(folder)) return
    rmSync(folder, { recursive: true, force: true })
    renameSync(unfinished, folder)
  } finally {
    await processes.close()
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
