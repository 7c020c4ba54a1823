// Runs a large CommonJS file with V8's code cache, which saves parsing and compiling it. Node 20 has such a cache only for scripts.
//
// The cache only saves time. V8 itself checks little more than the length of the source, so each entry begins with a checksum of the
// file and the code. An entry that is stale, damaged or half written is ignored and replaced, and no failure to use it is an error.
//
// The checksum also covers the file's path. V8 stores that path with the code, and prints it in stack traces. So code that one project
// has saved would name that project's file in the errors of another, even if both have installed the same release.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { cachedDataVersionTag } from "node:v8"
import { Script } from "node:vm"
import zlib from "node:zlib"
import { userCacheFolder } from "./cache-folder.ts"

const checksumBytes = 4

interface ScriptFile {
  readonly filename: string
  readonly source: Buffer
}

/** A cryptographic hash of these megabytes would take a fifth of the time that the cache saves. */
const computeChecksum = ({ filename, source }: ScriptFile, code: Buffer): number =>
  [filename, source, code].reduce((checksum: number, part) => zlib.crc32(part, checksum), 0)

/** V8 accepts only code of its own version and flags, so each combination has its own entry. */
const locateEntry = (name: string): string =>
  join(userCacheFolder(), "compiled", `${name}-${cachedDataVersionTag()}.bin`)

export interface CachedScript {
  /** What the file has assigned to `module.exports`. */
  readonly exports: unknown
  /** Stores the code that V8 has compiled so far, unless it came from the cache. Functions that have not run yet are not part of it. */
  save(): void
}

/** Runs a file that requires nothing, with the code that an earlier process has saved under `name`. */
export function runCachedScript(filename: string, name: string): CachedScript {
  const file: ScriptFile = { filename, source: readFileSync(filename) }
  const cachedData = readCode(name, file)
  // The wrapper adds no line at the top, so stack traces have the line numbers of the file.
  const script = new Script(`(function (module) {${file.source}\n})`, { filename, cachedData })
  const module = { exports: {} }
  script.runInThisContext()(module)
  return {
    exports: module.exports,
    save() {
      if (cachedData === undefined || script.cachedDataRejected) writeCode(name, file, script)
    },
  }
}

function readCode(name: string, file: ScriptFile): Buffer | undefined {
  try {
    const entry = readFileSync(locateEntry(name))
    const code = entry.subarray(checksumBytes)
    return entry.readUInt32LE() === computeChecksum(file, code) ? code : undefined
  } catch {
    // There is no entry yet, or it is too short to have a checksum.
    return undefined
  }
}

function writeCode(name: string, file: ScriptFile, script: Script): void {
  try {
    const path = locateEntry(name)
    mkdirSync(dirname(path), { recursive: true })
    const code = script.createCachedData()
    const checksum = Buffer.alloc(checksumBytes)
    checksum.writeUInt32LE(computeChecksum(file, code))
    writeFileSync(path, Buffer.concat([checksum, code]))
  } catch {
    // The folder is read-only, or the user has none.
  }
}
