// Computes the build id from the files of a clone. `scripts/build-id.js` runs this file alone, so it may import only from Node.
import { createHash } from "node:crypto"
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"

/** The code and its data. Stored traces count too, because `check` replays them. */
const folders = ["properties", "spec", "src", "tools", "traces"]

/** A list of suffixes also leaves out the files of editors and of the operating system, which only some clones have. */
const codeOrData = /\.(tsx?|yaml|json|tsv|txt|xml|properties)$/
const testCode = /\.test\.ts$|^properties\/suites\/|\/transcripts$/

/**
 * A hash of the names and contents of the files that decide what a run does, as 12 hex digits. It does not depend on tests, docs or
 * the version number, nor on line endings, file times, Git or the location of the clone.
 */
export function hashSources(root: string): string {
  const hash = createHash("sha256")
  const present = folders.filter((folder) => existsSync(join(root, folder)))
  for (const path of present.flatMap((folder) => listSources(root, folder)).sort()) {
    const text = readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n")
    hash.update(`${path}\0${text}\0`)
  }
  return hash.digest("hex").slice(0, 12)
}

/** The paths have forward slashes on every operating system. */
function listSources(root: string, folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`
    if (entry.name.startsWith(".") || testCode.test(path)) return []
    if (entry.isDirectory()) return listSources(root, path)
    return codeOrData.test(path) ? [path] : []
  })
}
