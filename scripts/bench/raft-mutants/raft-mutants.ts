// How many mutants of real Raft libraries a default check finds: `npm run bench -- raft-mutants`. BENCHMARKS.md has the method.
import { spawn } from "node:child_process"
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { text } from "node:stream/consumers"
import { parseArgs } from "node:util"
import { packageRoot } from "../../../src/support/package-root.ts"
import { buildOurs } from "../build.ts"
import { onAllCores } from "../on-all-cores.ts"
import { buildMutatedAdapter, libraries } from "./libraries.ts"
import type { RaftMutant } from "./mutate.ts"

const { values, positionals: named } = parseArgs({
  allowPositionals: true,
  options: {
    tuning: { type: "boolean" },
    seed: { type: "string", default: "1" },
    /** A built checkout of another release, which is measured in place of this one. */
    checkout: { type: "string" },
    workers: { type: "string" },
  },
})

const sample = readFileSync(join(import.meta.dirname, "sample.tsv"), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("\t"))
  .map(([library = "", id = "", half]) => ({ library, id, half }))
const chosen = sample.filter(({ id, half }) =>
  named.length > 0 ? named.includes(id) : half === (values.tuning ? "tuning" : "unseen"),
)
const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
const checkout = resolve(values.checkout ?? packageRoot)

try {
  const bin = join(values.checkout ? join(checkout, "dist") : buildOurs(directory), "src/cli/bin.js")
  for (const library of Object.keys(libraries)) {
    const mutants = chosen.filter((one) => one.library === library)
    if (mutants.length === 0) continue
    const adapter = buildMutatedAdapter(library, mutants, directory)
    const found = await onAllCores(mutants, (one) => isFound(bin, adapter, one), Number(values.workers) || undefined)
    console.log(`${library}: found ${found.filter(Boolean).length} of ${mutants.length}`)
  }
} finally {
  rmSync(directory, { recursive: true, force: true })
}

/** The report of `test --adapter`, with one mutant switched on, or with none for "". */
async function check(bin: string, adapter: string, mutant: string, options: readonly string[]) {
  const words = [bin, "test", "--adapter", "--json", ...options, "--", adapter]
  const env = { ...process.env, MUTANT: mutant }
  const { stdout } = spawn(process.execPath, words, { cwd: directory, env, stdio: ["ignore", "pipe", "ignore"] })
  const { verdict, runs, error, violations, difference } = JSON.parse(await text(stdout))
  // 0.6.0 calls the violation `difference`.
  const { rule, detail } = violations?.[0] ?? difference ?? {}
  return { verdict, runs, error: error?.message, rule, detail }
}

/** A violation counts only if its run does not fail in the same way without the mutant. */
async function isFound(bin: string, adapter: string, { library, id }: RaftMutant): Promise<boolean> {
  const folder = join(checkout, "examples", library, "known")
  const file = join(directory, `${id.replaceAll(/\W/g, "-")}.json`)
  const options = ["--seed", values.seed, "--shrink-runs", "0", "--timeout", "20s", "--save", file]
  const found = await check(bin, adapter, id, existsSync(folder) ? [...options, "--known", folder] : options)
  const isOfMutant =
    found.rule !== undefined && (await check(bin, adapter, "", ["--replay", file])).detail !== found.detail
  const outcome = found.error?.split("\n")[0] ?? `${found.rule ?? found.verdict} after ${found.runs} runs`
  console.log(`${library} ${id}: ${outcome}${found.rule && !isOfMutant ? ", also without the mutant" : ""}`)
  return isOfMutant
}
