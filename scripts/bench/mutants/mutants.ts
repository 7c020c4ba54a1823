import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { isForTuning, shuffled } from "../halves.ts"
import { onAllCores } from "../on-all-cores.ts"
import { report } from "../report.ts"
import type { Mutant } from "./mutate.ts"
import { newPool } from "./pool.ts"
import { allMutants, scenariosOf } from "./sample.ts"
import { type MutantVerdict, scoreTable, survivorList } from "./tables.ts"
import type { MutantControl, MutantEffect, MutantResult, MutantSearch } from "./worker.ts"

/** Measures the mutation score of `check`: `npm run bench -- mutants`. BENCHMARKS.md has the method and the options. */
const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "80" },
    only: { type: "string", default: "" },
    further: { type: "string", default: "2" },
    tuning: { type: "boolean", default: false },
    write: { type: "boolean", default: false },
  },
})
const all = allMutants()
const sample = shuffled(all, values.seed)
  .filter((one) => isForTuning(one) === values.tuning && new RegExp(values.only).test(one.id))
  .slice(0, Number(values.count))
const furtherSeeds = Array.from({ length: Number(values.further) }, (_, index) => index + 2)

/** A further search gives a mutant so many of the trials in which it takes effect. */
const furtherTrialsMax = 60
const weakestFirst: readonly MutantEffect[] = ["never ran", "changed no outcome", "no property noticed"]

const nameOf = (search: MutantSearch): string =>
  search === "traces" ? "a tuned scenario" : `${search.scenario}, seed ${search.seed}`
const checksOf = ({ file }: Mutant, seed: number): readonly MutantSearch[] =>
  scenariosOf(file).map((scenario) => ({ scenario, seed }))
const furtherOf = (mutant: Mutant): readonly MutantSearch[] => [
  "traces",
  ...furtherSeeds.flatMap((seed) => checksOf(mutant, seed)),
]

const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
const pool = await newPool(directory, sample)
const controls = new Map<string, readonly MutantControl[]>()
try {
  const searches = sample.flatMap((mutant) => [...checksOf(mutant, 1), ...furtherOf(mutant)])
  await onAllCores([...new Map(searches.map((one) => [nameOf(one), one])).values()], runControl)
  const judged = await onAllCores(sample, judge)
  console.log(survivorList(judged))
  if (values.write) writeFileSync(new URL("survivors.tsv", import.meta.url), survivorList(judged))
  report(
    "mutants",
    `${scoreTable(judged)}\n\nSeed ${values.seed}, of ${all.length.toLocaleString("en")} mutants.`,
    values.write,
  )
} finally {
  pool.close()
  rmSync(directory, { recursive: true, force: true })
}

async function runControl(search: MutantSearch): Promise<void> {
  const trials = await pool.run("control", search)
  controls.set(nameOf(search), trials)
  const broken = trials.flatMap((one) => one.broken ?? [])
  const note =
    broken.length === 0
      ? ""
      : `; ${broken.length} are left out, as they break ${[...new Set(broken)].join(", ")} without a mutant`
  process.stderr.write(`${nameOf(search)}: ${trials.length} trials${note}\n`)
}

/** The first find or crash in some searches, or else the strongest effect. */
async function attempt(searches: readonly MutantSearch[], number: number, trialsMax: number): Promise<MutantResult> {
  let strongest = 0
  for (const search of searches) {
    const { effect, detail } = await pool
      .run("attempt", search, controls.get(nameOf(search)) ?? [], number, trialsMax)
      .catch((error): MutantResult => ({ effect: "crashes", detail: String(error) }))
    if (!weakestFirst.includes(effect)) return { effect, detail: `${nameOf(search)}: ${detail}` }
    strongest = Math.max(strongest, weakestFirst.indexOf(effect))
  }
  return { effect: weakestFirst[strongest] as MutantEffect }
}

async function judge(mutant: Mutant, number: number): Promise<MutantVerdict> {
  const first = await attempt(checksOf(mutant, 1), number, Number.POSITIVE_INFINITY)
  const further = weakestFirst.includes(first.effect)
    ? await attempt(furtherOf(mutant), number, furtherTrialsMax)
    : undefined
  const results = [first, further].flatMap((one) => (one === undefined ? [] : [one.effect, one.detail ?? []].flat()))
  process.stderr.write(`${mutant.file}:${mutant.line} ${mutant.says.slice(0, 100)} → ${results.join("; ")}\n`)
  return { mutant, effect: first.effect, isHarmful: (further ?? first).effect === "found" }
}
