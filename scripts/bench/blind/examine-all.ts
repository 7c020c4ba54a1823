import { execFile } from "node:child_process"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"
import { buildOurs } from "../build.ts"
import { onAllCores } from "../on-all-cores.ts"
import type { Examined } from "./examine.ts"

/** Builds Quorate, and runs `one.ts` with the words of each item. */
export async function examineAll<T>(
  items: readonly T[],
  wordsOf: (item: T) => readonly string[],
): Promise<ReadonlyMap<T, Examined>> {
  const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
  try {
    const script = join(buildOurs(directory), "scripts/bench/blind/one.js")
    return new Map(await onAllCores(items, async (item) => [item, await examineOne(script, wordsOf(item))] as const))
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

async function examineOne(script: string, words: readonly string[]): Promise<Examined> {
  const { stdout } = await promisify(execFile)(process.execPath, [script, ...words])
  const result: Examined = JSON.parse(stdout)
  const found = result.seconds === null ? "not found" : `${result.property} after ${result.seconds.toFixed(1)} s`
  const others = result.others.length === 0 ? "" : `; also without the bug: ${[...new Set(result.others)].join(", ")}`
  process.stderr.write(`${words[0]}: ${found}, ${result.runs} runs${others}\n`)
  return result
}
