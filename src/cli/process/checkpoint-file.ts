import {
  closeSync,
  existsSync,
  fstatSync,
  fsyncSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  rmSync,
  writeSync,
} from "node:fs"
import { basename, dirname, join } from "node:path"
import type { Checkpoint } from "../../engine/index.ts"
import { QuorateError } from "../../support/errors.ts"
import { describeFileError } from "../../support/file.ts"
import { replaceFile } from "./replace-file.ts"

/**
 * Saves a search in a file every so many seconds, or never if that is infinite. The new file is written beside the old one
 * and replaces it once it is complete, so there is always a complete one. If the file exists at the start, the search
 * continues from it. A file that cannot be written is rejected now, and not after the first minutes of the search.
 */
export function openCheckpointFile(path: string, every: number, now: () => number): Checkpoint & Loader {
  const target = existsSync(path) ? realpathSync(path) : path
  const draft = `${target}.${process.pid}.tmp`
  const loader = createLoader(path)
  let triedAt = now()

  /** Leaves no draft behind, whatever happens. */
  function withDraft(work: () => void): void {
    try {
      work()
    } catch (error) {
      throw error instanceof Error && "syscall" in error ? newSaveError(path, error) : error
    } finally {
      rmSync(draft, { force: true })
    }
  }

  if (every < Number.POSITIVE_INFINITY)
    withDraft(() => {
      removeDrafts(target)
      write(draft, [])
    })
  return {
    isDue: () => now() - triedAt >= every,
    save(parts) {
      loader.close()
      try {
        withDraft(() => {
          write(draft, parts)
          replaceFile(draft, target)
        })
      } finally {
        triedAt = now()
      }
    },
    ...loader,
  }
}

function write(path: string, parts: Iterable<Uint8Array>): void {
  const file = openSync(path, "w")
  try {
    for (const part of parts) for (let at = 0; at < part.length;) at += writeSync(file, part, at)
    fsyncSync(file)
  } finally {
    closeSync(file)
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOSPC: "no space is left on the disk",
  EDQUOT: "your disk quota is exceeded",
  ENOENT: "there is no such folder",
  ENOTDIR: "there is no such folder",
  EACCES: "write permission denied",
  EPERM: "write permission denied",
  EROFS: "the file system is read-only",
}

function newSaveError(path: string, error: Error): QuorateError {
  const why = reasons["code" in error ? String(error.code) : ""] ?? error.message
  return new QuorateError("FILE", `${path}: the search cannot be saved there: ${why}`, { cause: error })
}

interface Loader extends Pick<Checkpoint, "load"> {
  close(): void
}

/**
 * Reads the file piece by piece, through one descriptor, so that all pieces are of one save even if another process
 * replaces the file. It is closed at the end of the file and before a save, because Windows cannot replace an open file.
 */
function createLoader(path: string): Loader {
  let file: number | undefined
  let left: number | undefined
  function close(): void {
    if (file !== undefined) closeSync(file)
    file = undefined
    left = 0
  }
  function load(count: number): Uint8Array {
    try {
      if (left === undefined) {
        file = openSync(path, "r")
        left = fstatSync(file).size
      }
      const bytes = new Uint8Array(Math.max(0, Math.min(count, left)))
      let at = 0
      for (let read = -1; file !== undefined && read !== 0 && at < bytes.length; at += read)
        read = readSync(file, bytes, at, bytes.length - at, null)
      left -= at
      if (left === 0) close()
      return bytes.subarray(0, at)
    } catch (error) {
      close()
      throw new QuorateError("FILE", `${path}: the saved search cannot be read: ${describeFileError(error)}`, {
        cause: error,
      })
    }
  }
  return { load: existsSync(path) ? load : undefined, close }
}

/** Removes the drafts of a file that processes left behind when they were killed. They can be as large as the file. */
function removeDrafts(path: string): void {
  const folder = dirname(path)
  const name = basename(path)
  for (const other of readdirSync(folder)) {
    const [, id] = other.startsWith(`${name}.`) ? (/^\.(\d+)\.tmp$/.exec(other.slice(name.length)) ?? []) : []
    if (id !== undefined && !isRunning(Number(id))) rmSync(join(folder, other), { force: true })
  }
}

function isRunning(id: number): boolean {
  try {
    // The signal 0 is never delivered. It only tests whether the process exists.
    process.kill(id, 0)
    return true
  } catch (error) {
    return !(error instanceof Error && "code" in error && error.code === "ESRCH")
  }
}
