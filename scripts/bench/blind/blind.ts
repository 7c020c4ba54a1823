import { join } from "node:path"
import { parseArgs } from "node:util"
import { type Bug, readBugs } from "../../../src/formats/spec/bugs.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { isForTuning, shuffled } from "../halves.ts"
import { machine, report } from "../report.ts"
import { compareDirected } from "./directed.ts"
import {
  type BlindSearchResult,
  generalScenarios,
  hasOldRule,
  hasTransactions,
  transactionScenarios,
} from "./examine.ts"
import { examineAll } from "./examine-all.ts"
import { partsTable } from "./parts-table.ts"

/**
 * Measures how many bugs of the catalogue `check` finds from their rule choices alone: `npm run bench -- blind`. BENCHMARKS.md has
 * the method and the options.
 */
const { values, positionals: named } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "50" },
    seconds: { type: "string", default: "30" },
    tuning: { type: "boolean" },
    transactions: { type: "boolean", default: false },
    groups: { type: "boolean", default: false },
    compaction: { type: "boolean", default: false },
    parts: { type: "boolean" },
    directed: { type: "boolean" },
    workers: { type: "string" },
    write: { type: "boolean" },
  },
})
const { seed, count, seconds, transactions, groups, compaction } = values
const isGeneral = !transactions && !groups && !compaction
const scenarios = { ...generalScenarios, ...transactionScenarios }

/** The search was also tuned on the missed epoch. */
const isTuned = (bug: Bug): boolean => isForTuning(bug) || bug.id === "missed-epoch"

const bugs = readBugs(join(packageRoot, "spec/bugs")).filter(({ model }) => model in scenarios)
const sample =
  named.length > 0
    ? bugs.filter(({ id }) => named.includes(id))
    : shuffled(bugs, seed)
        .filter((bug) => hasTransactions(bug) === transactions && (bug.model === "consumer-groups") === groups)
        .filter((bug) => (bug.model === "compaction") === compaction)
        .filter((bug) => !isGeneral || isTuned(bug) === (values.tuning === true))
        .filter((bug) => !values.directed || hasOldRule(bug))
        .slice(0, Number(count))

const mode = values.directed ? "directed" : values.parts ? "parts" : "blind"
report(mode, [...(await measure()), "", `Seed ${seed}. ${machine}`].join("\n"), values.write === true && isGeneral)

async function measure(): Promise<readonly string[]> {
  const workers = values.workers === undefined ? undefined : Number(values.workers)
  if (mode === "directed") return compareDirected(sample, seed, seconds, workers)
  if (mode === "blind") return table(await examineAll(sample, ({ id }) => [id, seed, seconds], workers))
  const results = await examineAll<Bug, Record<string, BlindSearchResult>>(
    sample,
    ({ id }) => [id, seed, seconds, mode],
    workers,
  )
  return partsTable([...results.values()])
}

function table(results: ReadonlyMap<Bug, BlindSearchResult>): readonly string[] {
  const limits = [...[5, 30].filter((limit) => limit < Number(seconds)), Number(seconds)]
  const within = (some: readonly Bug[], limit: number): readonly Bug[] =>
    some.filter((bug) => (results.get(bug)?.seconds ?? Number.POSITIVE_INFINITY) <= limit)
  const row = (name: string, some: readonly Bug[]): string => {
    const shares = limits
      .map((limit) => within(some, limit).length)
      .map((found) => `${found} (${Math.round((100 * found) / some.length)} %)`)
    return `| ${[name, some.length, ...shares].join(" | ")} |`
  }
  const models = Object.keys(scenarios).filter((model) => sample.some((bug) => bug.model === model))
  const missed = sample.filter((bug) => within([bug], Number(seconds)).length === 0).map(({ id }) => id)
  return [
    `| Model | Bugs | ${limits.map((limit) => `Found in ${limit} s`).join(" | ")} |`,
    `|---|--:|${"--:|".repeat(limits.length)}`,
    ...models.map((model) =>
      row(
        `\`${model}\``,
        sample.filter((bug) => bug.model === model),
      ),
    ),
    row("All", sample),
    "",
    `Not found: ${missed.toSorted().join(", ") || "none"}.`,
    `The longest counterexample has ${Math.max(0, ...[...results.values()].map(({ steps = 0 }) => steps))} steps.`,
  ]
}
