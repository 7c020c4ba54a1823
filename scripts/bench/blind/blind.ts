import { readFileSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { type Bug, readBugs } from "../../../src/formats/spec/bugs.ts"
import { drivenModelNames } from "../../../src/incidents/model-names.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { formatList } from "../../../src/support/text.ts"
import { isForTuning, shuffled } from "../halves.ts"
import { report } from "../report.ts"
import { compareDirected } from "./directed.ts"
import {
  type BlindSearchResult,
  type BugSearch,
  generalScenarios,
  hasOldRule,
  hasTransactions,
  transactionScenarios,
} from "./examine.ts"
import { examineAll } from "./examine-all.ts"
import { foundTable } from "./found-table.ts"
import { partsTable } from "./parts-table.ts"

/**
 * Measures how many bugs of the catalogue `check` and a suite find from their rule choices alone: `npm run bench -- blind`. BENCHMARKS.md has
 * the method and the options.
 */
const { values, positionals: named } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", multiple: true, default: ["1"] },
    sample: { type: "string", default: "second" },
    count: { type: "string", default: "50" },
    seconds: { type: "string", default: "30" },
    only: { type: "string" },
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
const { count, seconds, transactions, groups, compaction } = values
const seeds = [...new Set(values.seed.flatMap((list) => list.split(",")))]
const isGeneral = !transactions && !groups && !compaction
const scenarios = { ...generalScenarios, ...transactionScenarios }

/** The frozen samples. Shapes were added to `vary` for the first, so only the second is still blind. */
const sampleFiles = new Map([
  ["first", "sample.txt"],
  ["second", "second-sample.txt"],
])

/** The search was also tuned on the missed epoch. */
const isTuned = (bug: Bug): boolean => isForTuning(bug) || bug.id === "missed-epoch"

const isDriven = (model: string): boolean => drivenModelNames.some((name) => name === model)

const bugs = readBugs(join(packageRoot, "spec/bugs")).filter(({ model }) => model in scenarios)
const mode = values.directed ? "directed" : values.parts ? "parts" : "blind"

if (!seeds.every((seed) => /^\d+$/.test(seed)))
  throw new QuorateError("USAGE", `--seed: expected whole numbers such as 1,2, found ${values.seed.join(",")}`)
if (!sampleFiles.has(values.sample))
  throw new QuorateError("USAGE", `--sample: expected first or second, found ${values.sample}`)
/** The suite has no consumer groups or compaction, and the rule choices of a bug give it no transaction. */
const searchers = (["check", "suite"] as const).filter((by) => (values.only ?? (isGeneral ? by : "check")) === by)
if (searchers.length === 0) throw new QuorateError("USAGE", `--only: expected check or suite, found ${values.only}`)
const sample = selectSample()
const footer = `${seeds.length === 1 ? "Seed" : "Seeds"} ${formatList(seeds)}.`
report(mode, [...(await measure()), "", footer].join("\n"), values.write === true && isGeneral)

function findBug(id: string): Bug {
  const bug = bugs.find((one) => one.id === id)
  if (bug === undefined)
    throw new QuorateError("USAGE", `expected a bug of spec/bugs with a general scenario, found ${id}`)
  return bug
}

/** No sample depends on the seeds. The default one is frozen, so that new bugs in the catalogue do not change the score. */
function selectSample(): readonly Bug[] {
  if (named.length > 0) return named.map(findBug)
  if (isGeneral && !values.tuning && !values.directed) {
    const file = join(packageRoot, `scripts/bench/blind/${sampleFiles.get(values.sample)}`)
    const ids = readFileSync(file, "utf8").trim().split(/\s+/)
    return ids.slice(0, Number(count)).map(findBug)
  }
  return shuffled(bugs, "1")
    .filter((bug) => hasTransactions(bug) === transactions && (bug.model === "consumer-groups") === groups)
    .filter((bug) => (bug.model === "compaction") === compaction)
    .filter((bug) => !isGeneral || isTuned(bug) === (values.tuning === true))
    .filter((bug) => !values.directed || hasOldRule(bug))
    .slice(0, Number(count))
}

async function measure(): Promise<readonly string[]> {
  const workers = values.workers === undefined ? undefined : Number(values.workers)
  const searches = seeds.flatMap((seed) => sample.map(({ id, model }) => ({ id, model, seed })))
  if (mode === "directed") return compareDirected(searches, seconds, workers)
  if (mode === "blind") {
    // The two searches of a bug run side by side, so that they meet the same load.
    const both = searches.flatMap((search) =>
      searchers.filter((by) => by === "check" || isDriven(search.model)).map((by) => ({ ...search, by })),
    )
    const results = await examineAll(both, ({ id, seed, by }) => [id, seed, seconds, by], workers)
    return foundTable(results, Object.keys(scenarios), Number(seconds))
  }
  const results = await examineAll<BugSearch, Record<string, BlindSearchResult>>(
    searches,
    ({ id, seed }) => [id, seed, seconds, mode],
    workers,
  )
  return partsTable([...results.values()])
}
