// Measures how soon a default check finds unsafe rules that seldom make a difference: `npm run bench -- rules`. BENCHMARKS.md has the method.
import { parseArgs } from "node:util"
import { rareUnsafeRules } from "../../../test/helpers/search/rare-rules.ts"
import { report } from "../report.ts"
import { markdown } from "../table.ts"
import type { BlindSearchResult } from "./examine.ts"
import { examineAll } from "./examine-all.ts"

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "101" },
    count: { type: "string", default: "10" },
    workers: { type: "string" },
    write: { type: "boolean", default: false },
  },
})

/** A pass varies far less than the time to a violation. */
const seedsOfPasses = 3

const seeds = Array.from({ length: Number(values.count) }, (_, index) => String(Number(values.seed) + index))
const unsafe = Object.keys(rareUnsafeRules)
const checks = seeds.flatMap((seed, index) =>
  [...unsafe, ...(index < seedsOfPasses ? ["safe", "none"] : [])].map((name) => ({ name, seed })),
)
const results = await examineAll(
  checks,
  ({ name, seed }) => [name, seed, "", "rule"],
  Number(values.workers) || undefined,
)

const resultsOf = (name: string): readonly BlindSearchResult[] =>
  [...results].filter(([check]) => check.name === name).map(([, result]) => result)
const meanSeconds = (name: string): number =>
  resultsOf(name).reduce((sum, { seconds }) => sum + (seconds ?? 0), 0) / resultsOf(name).length

const rows = [...unsafe, "safe", "none"].map((name) => [
  `\`${name}\``,
  `${resultsOf(name).filter(({ property }) => property !== null).length} of ${resultsOf(name).length}`,
  meanSeconds(name).toFixed(1),
  (meanSeconds(name) / meanSeconds("none")).toFixed(2),
])
const table = markdown([
  ["Rule", "Violated", "Mean CPU seconds", "Multiple of `none`"],
  ["---", "--:", "--:", "--:"],
  ...rows,
])
report("rules", [...table, "", `Seeds from ${values.seed} on.`].join("\n"), values.write)
