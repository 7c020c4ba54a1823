import { accessSync, constants, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"
import { threadId } from "node:worker_threads"
import { crc32 } from "node:zlib"

/** Bytes that only save time, so no failure to read or write them is an error. */
export interface CacheFile {
  /** Undefined if the file is missing, damaged, or of another build. */
  readonly read: () => Buffer | undefined
  /** Calls `contents` only if the folder is writable. */
  readonly write: (contents: () => Buffer) => void
}

/** The file begins with a checksum that continues `build`, the checksum of the code. V8 itself would run a damaged code cache. */
export function cacheFile(path: string, build: number): CacheFile {
  return {
    read: () =>
      ifPossible(() => {
        const bytes = readFileSync(path)
        const contents = bytes.subarray(headBytes)
        return bytes.readUInt32LE() === crc32(contents, build) ? contents : undefined
      }),
    write(contents) {
      // Other commands may be reading the file, so it is replaced in one step.
      const temporary = `${path}.${process.pid}.${threadId}`
      ifPossible(() => {
        mkdirSync(dirname(path), { recursive: true })
        accessSync(dirname(path), constants.W_OK)
        const bytes = Buffer.concat([Buffer.alloc(headBytes), contents()])
        bytes.writeUInt32LE(crc32(bytes.subarray(headBytes), build))
        writeFileSync(temporary, bytes)
        renameSync(temporary, path)
      })
      ifPossible(() => rmSync(temporary, { force: true }))
    },
  }
}

/** V8 copies a code cache that is not aligned. */
const headBytes = 8

function ifPossible<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
