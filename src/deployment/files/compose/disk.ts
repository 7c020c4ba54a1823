import { readFileSync, statSync } from "node:fs"
import { isAbsolute, join } from "node:path"
import { cached } from "../../../support/collections.ts"
import { decodeInput } from "../text.ts"

const bytesMost = 2 ** 20

/** A path as a file in `folder` means it. */
export const resolvePath = (folder: string, path: string): string => (isAbsolute(path) ? path : join(folder, path))

/** The files that a project names. Each is read once. */
export class ProjectFiles {
  readonly #texts = new Map<string, string | undefined>()

  /** The paths of the files that were there. */
  get read(): readonly string[] {
    return [...this.#texts].flatMap(([path, text]) => (text === undefined ? [] : [path]))
  }

  /** Undefined unless it is a plain file of text that may be read. */
  text(path: string): string | undefined {
    return cached(this.#texts, path, () => tryReadText(path))
  }
}

function tryReadText(path: string): string | undefined {
  try {
    const stat = statSync(path)
    if (!stat.isFile() || stat.size > bytesMost) return undefined
    // A file of size 0 is not opened. The files under /proc report that size too, and would reveal this process's
    // environment.
    return stat.size === 0 ? "" : decodeInput(readFileSync(path), path)
  } catch {
    return undefined
  }
}
