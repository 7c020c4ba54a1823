import { execFile } from "node:child_process"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"
import { buildOurs } from "../build.ts"
import { onAllCores } from "../on-all-cores.ts"
import type { BlindSearchResult } from "./examine.ts"

/** Builds Quorate, and runs `one.ts` with the words of each item. */
export async function examineAll<T, R = BlindSearchResult>(
  items: readonly T[],
  wordsOf: (item: T) => readonly string[],
  workers?: number,
): Promise<ReadonlyMap<T, R>> {
  const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
  try {
    const script = join(buildOurs(directory), "scripts/bench/blind/one.js")
    return new Map(
      await onAllCores(items, async (item) => [item, await examineOne<R>(script, wordsOf(item))] as const, workers),
    )
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

async function examineOne<R>(script: string, words: readonly string[]): Promise<R> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [script, ...words])
  process.stderr.write(stderr)
  return JSON.parse(stdout)
}
