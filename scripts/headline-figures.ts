import { readFileSync } from "node:fs"
import { join } from "node:path"
import { readBugs } from "../src/formats/spec/bugs.ts"
import { packageRoot } from "../src/support/package-root.ts"

/** The figures of the README: the number of published bugs, and some rows of BENCHMARKS.md. */
export function headlineFigures(): string {
  const cluster = measured("the smallest cluster", "Quorate, 1 thread, every promise and fair run")
  const blind = foundBlindly()
  const mutants = foundMutants()
  const spin = "Spin, depth first"
  const [small, large] = ["KIP-320 3,2,2,2", "KIP-320 3,3,3,2"]
  const ours = (workload: string) => measured(workload, "Quorate, 1 thread")
  return [
    "| What | Figure |",
    "|---|---|",
    `| Bugs of Kafka and ZooKeeper, published or found here, each with a shortest trace in the model | ${readBugs(join(packageRoot, "spec/bugs")).length} |`,
    `| Those of them that \`check\` finds without a hint, in a sample of ${blind.bugs} | ${blind.in30} in 30 s, ${blind.in300} in 5 minutes |`,
    `| Mistakes that a program made in the rules: those that \`check\` finds with default options, of the ${mutants.harmful} shown to be harmful in a sample of ${mutants.sample} | ${mutants.found} |`,
    `| The smallest cluster with one known defect corrected, all promises and every fair run: ${cluster.states} states | ${cluster.seconds} s |`,
    `| The published specification of KIP-320, ${ours(small).states} states | ${ours(small).seconds} s. Spin, depth first: ${measured(small, spin).seconds} s. TLC: ${measured(small, "TLC, 1 worker").seconds} s |`,
    `| The same with ${ours(large).states} states | ${ours(large).seconds} s. Spin, depth first: ${measured(large, spin).seconds} s |`,
  ].join("\n")
}

/** The last row of the table of `npm run bench:blind`. */
function foundBlindly() {
  const row = /^\| All \| (\d+) \|[^|]*\| \d+ \((\d+ %)\) \| \d+ \((\d+ %)\) \|$/m.exec(benchmarks())
  if (row === null) throw new Error("BENCHMARKS.md has no row for all bugs with 5, 30 and 300 s")
  const [, bugs, in30, in300] = row
  return { bugs, in30, in300 }
}

/** The same for `npm run bench:mutants`. */
function foundMutants() {
  const row = /^\| All \| (\d+) \| \d+ \| (\d+) \| (\d+ \(\d+ %\)) \|$/m.exec(benchmarks())
  if (row === null) throw new Error("BENCHMARKS.md has no row for all mutants")
  const [, sample, harmful, found] = row
  return { sample, harmful, found }
}

const benchmarks = (): string => readFileSync(join(packageRoot, "BENCHMARKS.md"), "utf8")

/** A row of the table in BENCHMARKS.md. */
function measured(workload: string, who: string) {
  const lines = benchmarks().split("\n")
  const row = lines.find((line) => line.startsWith(`| ${workload} | ${who} |`))
  if (row === undefined) throw new Error(`BENCHMARKS.md has no row for ${workload}, ${who}`)
  const [, , , seconds = "", , states = ""] = row.split("|").map((cell) => cell.trim())
  return { seconds: Number(seconds).toFixed(Number(seconds) < 10 ? 1 : 0), states }
}
