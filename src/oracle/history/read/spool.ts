// A history is read several times, but a pipe can be read only once. So its bytes are kept: the first 16 MB in memory,
// and the rest in a temporary file.

import { appendFileSync, closeSync, mkdtempSync, openSync, readSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { QuorateError } from "../../../support/errors.ts"
import { describeFileError } from "../../../support/file.ts"
import { cacheIterable } from "./cache-iterable.ts"

/** More than this goes to a temporary file. */
const memoryBytes = 2 ** 24

/** Closes a temporary file once nothing can read it any more. */
const unusedFiles = new FinalizationRegistry<number>(closeSync)

/** Keeps what a pipe gives, so that it can be read several times. */
export function spool(source: Iterable<Uint8Array>): () => Iterable<Uint8Array> {
  const kept = cacheIterable(storePieces(source))
  return function* () {
    for (const load of kept()) yield load()
  }
}

/** Stores each piece, and gives a function that loads it. */
function* storePieces(source: Iterable<Uint8Array>): Iterable<() => Uint8Array> {
  let inMemory = 0
  let store: ReturnType<typeof newFileStore> | undefined
  for (const bytes of source) {
    inMemory += bytes.length
    if (inMemory > memoryBytes) store ??= onDisk(newFileStore)
    yield store === undefined ? copyOf(bytes) : store(bytes)
  }
}

function copyOf(bytes: Uint8Array): () => Uint8Array {
  const copy = new Uint8Array(bytes)
  return () => copy
}

/** The file is deleted as soon as it is open, so its space is freed when the process ends. */
function newFileStore(): (bytes: Uint8Array) => () => Uint8Array {
  const folder = mkdtempSync(join(tmpdir(), "quorate-"))
  const file = { descriptor: openSync(join(folder, "history"), "a+"), size: 0 }
  rmSync(folder, { recursive: true, force: true })
  unusedFiles.register(file, file.descriptor)
  const loader = (position: number, length: number) => (): Uint8Array => {
    const bytes = Buffer.allocUnsafe(length)
    return bytes.subarray(0, readSync(file.descriptor, bytes, 0, length, position))
  }
  return (bytes) => {
    onDisk(() => appendFileSync(file.descriptor, bytes))
    file.size += bytes.length
    return loader(file.size - bytes.length, bytes.length)
  }
}

function onDisk<T>(action: () => T): T {
  try {
    return action()
  } catch (error) {
    const message = `a long history from a pipe cannot be kept there: ${describeFileError(error)}; name a file, or set TMPDIR`
    throw new QuorateError("FILE", `${tmpdir()}: ${message}`, { cause: error })
  }
}
