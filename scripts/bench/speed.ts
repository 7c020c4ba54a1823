import { execFileSync } from "node:child_process"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { buildOurs } from "./build.ts"
import { incidentTable } from "./incidents.ts"
import { judgeTable } from "./judge/judge-table.ts"
import { type CheckerMeasurement, type PreparedSearch, prepareOthers, prepareSimulations } from "./others.ts"
import { type OurCase, type OurRun, ours, runOurs } from "./ours.ts"
import { plansTable } from "./plans.ts"
import { proofsTable } from "./proofs.ts"
import { report } from "./report.ts"
import { ensembleTable } from "./serve/ensemble.ts"
import { serveTable } from "./serve/table.ts"
import { adapterTable, startTable } from "./start.ts"
import { surviveTable } from "./survive.ts"
import { type BenchmarkRow, table, withRowsOf } from "./table.ts"

/**
 * Measures how fast the engine is, beside other checkers where they are installed: `npm run bench`, with `-- --rounds 5` for five
 * runs of each, `-- --only "two-phase"` for some of them (repeatable), `-- --write` to keep the table in BENCHMARKS.md.
 */
const { values } = parseArgs({
  options: { rounds: { type: "string" }, only: { type: "string", multiple: true }, write: { type: "boolean" } },
})
const rounds = Math.max(3, Number(values.rounds ?? 3))
/** A checker that needs longer runs only once. It is so much slower than the others that its variation does not matter. */
const repeatedSecondsMax = 60
const isWanted = (...names: readonly string[]) => (values.only ?? [""]).some((part) => names.join(" ").includes(part))

const say = (line: string): void => {
  process.stderr.write(`${line}\n`)
}

/** The largest workload takes TLC and rumur minutes, so only Spin runs it. */
const isComparable = (tool: string, variant: string, workload: string): boolean =>
  /KIP-320 3,[23],[23],2|commit of 8/.test(workload) &&
  (tool === "Spin" || !workload.includes("3,3,3,2")) &&
  isWanted(tool, variant, workload)

const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"))
try {
  const dist = buildOurs(directory)
  const prepared = [...prepareOthers(directory, isComparable), ...prepareSimulations(directory, isWanted)]
  const others = prepared.flatMap((search) => ("run" in search ? [{ search, runs: [] as CheckerMeasurement[] }] : []))
  const ourRuns = ours
    .filter(({ name, workload }) => isWanted("Quorate", name, workload))
    .map((one) => ({ one, runs: [] as OurRun[] }))
  for (let round = 1; round <= rounds; round += 1) {
    for (const { one, runs } of ourRuns) runs.push(await runOurs(one, dist))
    for (const { search, runs } of others) {
      if (runs.some(({ seconds }) => seconds > repeatedSecondsMax)) continue
      const outcome = search.run()
      if ("failed" in outcome) say(`${search.tool}, ${search.variant}, ${search.workload}: ${outcome.failed}`)
      else runs.push(outcome)
    }
    say(`round ${round} of ${rounds}`)
  }
  const rows: readonly BenchmarkRow[] = [...ourRuns.map(ourRow), ...others.flatMap(otherRow)]
  const missing = prepared.flatMap((search) =>
    "missing" in search ? [`- ${search.tool} was not measured: ${search.missing}`] : [],
  )
  const text = [...table(rows), "", ...missing].join("\n").trimEnd()
  if (rows.length > 0)
    report("measured", text, values.write, (old) => (values.only === undefined ? text : withRowsOf(old, table(rows))))
  if (isWanted("start-up")) report("start-up", startTable(dist, rounds).join("\n"), values.write)
  if (isWanted("adapter")) report("adapter", adapterTable(dist, rounds).join("\n"), values.write)
  if (isWanted("drafts")) report("drafts", runScript(dist, "drafts").trimEnd(), values.write)
  if (isWanted("events")) report("events", runScript(dist, "events").trimEnd(), values.write)
  if (isWanted("plans")) report("plans", plansTable(dist, directory, rounds).join("\n"), values.write)
  if (values.only?.includes("proofs")) report("proofs", proofsTable(dist).join("\n"), values.write)
  if (isWanted("survive")) report("survive", surviveTable(dist, directory, rounds).join("\n"), values.write)
  if (isWanted("incidents")) report("incidents", incidentTable(dist, directory, rounds).join("\n"), values.write)
  if (isWanted("serve")) report("serve", (await serveTable(dist, rounds)).join("\n"), values.write)
  if (isWanted("ensemble")) report("ensemble", (await ensembleTable(dist, rounds)).join("\n"), values.write)
  if (isWanted("judging")) report("judging", judgeTable(dist, directory, rounds).join("\n"), values.write)
} finally {
  rmSync(directory, { recursive: true, force: true })
}

/** A script that prints its own table. immer runs in production mode, without its checks for development. */
function runScript(dist: string, name: string): string {
  const args = [join(dist, `scripts/bench/${name}.js`), String(rounds)]
  return execFileSync(process.execPath, args, { encoding: "utf8", env: { ...process.env, NODE_ENV: "production" } })
}

function ourRow({ one, runs }: { readonly one: OurCase; readonly runs: readonly OurRun[] }): BenchmarkRow {
  const [first] = runs
  return {
    workload: one.workload,
    tool: "Quorate",
    variant: one.name,
    seconds: runs.map(({ seconds }) => seconds),
    states: first?.states ?? 0,
    steps: first?.steps ?? 0,
    bytesPerState: first?.bytesPerState ?? null,
  }
}

function otherRow({
  search,
  runs,
}: {
  readonly search: PreparedSearch
  readonly runs: readonly CheckerMeasurement[]
}): readonly BenchmarkRow[] {
  const [first] = runs
  if (first === undefined) return []
  if (first.wrong !== undefined) say(`${search.tool}, ${search.variant}, ${search.workload}: ${first.wrong}`)
  const { tool, variant, workload } = search
  const seconds = runs.map((run) => run.seconds)
  const counts = search.isRandom ? { states: null, steps: first.states } : { states: first.states, steps: 0 }
  return [{ workload, tool, variant, seconds, ...counts, bytesPerState: null }]
}
