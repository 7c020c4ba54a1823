// Measures the CPU time of a default `check kraft`, beside that of another version. BENCHMARKS.md has the method.

import { existsSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { parseArgs } from "node:util"
import { buildOurs } from "./build.ts"
import { measureCommand } from "./command.ts"
import { machine } from "./report.ts"
import { markdown } from "./table.ts"

const { values } = parseArgs({
  options: { beside: { type: "string" }, seed: { type: "string", default: "1,2,3,4,5" } },
})
const otherDist = values.beside && resolve(process.env.INIT_CWD ?? ".", values.beside, "dist")
if (!otherDist || !existsSync(join(otherDist, "src/cli/bin.js"))) {
  console.error("Usage: npm run bench -- check --beside FOLDER [--seed 1,2]")
  console.error("FOLDER is a checkout of another version, after `npm ci && npm run build`")
  process.exit(64)
}

interface Pair {
  readonly name: string
  readonly ours: number
  readonly other: number
}

function measurePair(ourDist: string, theirDist: string, seed: string): Pair {
  const secondsOf = (dist: string): number =>
    measureCommand(dist, ["check", "kraft", "--workers", "1", "--seed", seed]).cpuSeconds
  return { name: `Seed ${seed}`, other: secondsOf(theirDist), ours: secondsOf(ourDist) }
}

const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
try {
  const dist = buildOurs(directory)
  const pairs = values.seed.split(",").map((seed) => measurePair(dist, otherDist, seed))
  const meanOf = (side: "ours" | "other"): number => pairs.reduce((sum, pair) => sum + pair[side], 0) / pairs.length
  const all = [...pairs, { name: "Mean", ours: meanOf("ours"), other: meanOf("other") }]
  const rows = all.map(({ name, ours, other }) => [name, ours.toFixed(1), other.toFixed(1), (ours / other).toFixed(2)])
  const table = markdown([
    ["`check kraft`", "CPU seconds", "The other version", "Ratio"],
    ["---", "--:", "--:", "--:"],
    ...rows,
  ])
  console.log([...table, "", `Measured on ${machine}.`].join("\n"))
} finally {
  rmSync(directory, { recursive: true, force: true })
}
