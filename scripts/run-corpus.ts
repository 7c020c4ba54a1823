import { type ChildProcess, fork } from "node:child_process"
import { once } from "node:events"
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { availableParallelism } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import type { BugFigures } from "../src/commands/bugs/examine.ts"
import { estimateCost, formatFigures, recordFile } from "../src/commands/bugs/recorded.ts"
import { type Bug, readBugs, requireBugEntry } from "../src/formats/spec/bugs.ts"
import { packageRoot } from "../src/support/package-root.ts"
import type { CorpusWorkerResult } from "./corpus-worker.ts"

/**
 * Examines the corpus, and keeps the figures and the traces: `npm run generate -- corpus`. With ids, such as `corpus KIP-101`, it
 * examines only those bugs, and the figures of the others stay. With a number, such as `corpus 4`, that many processes take part,
 * which changes only the time. A trace stays as long as its steps are a shortest way to its bug.
 */
const given = process.argv.slice(2)
const all = readBugs(join(packageRoot, "spec/bugs"))
const ids = given
  .filter((one) => !/^\d+$/.test(one))
  .map((one) => requireBugEntry(one, { bugs: all, outOfScope: [] }).id)
const bugs = ids.length === 0 ? all : all.filter(({ id }) => ids.includes(id))
const file = recordFile(packageRoot)
const before: readonly BugFigures[] = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : []
const cost = ({ id }: Bug): number => estimateCost(before.find((figures) => figures.id === id))
const queue = bugs.toSorted((a, b) => cost(b) - cost(a))
const answers = new Map<string, CorpusWorkerResult>()

function print({ figures: { id, before, after, random }, isAsExpected }: CorpusWorkerResult): void {
  console.log(
    `${id}: ${before.length} steps, then ${after.verdict} (${after.distinct} states), ${random.medianRuns} runs: ${isAsExpected ? "as expected" : "NOT AS EXPECTED"}`,
  )
}

/** Gives a process one bug after another, the hardest first, until none is left. */
async function work(worker: ChildProcess): Promise<void> {
  const failed = once(worker, "exit").then(([code]) => Promise.reject(new Error(`a process ended with ${code}`)))
  for (let bug = queue.shift(); bug !== undefined; bug = queue.shift()) {
    worker.send(bug.id)
    const [answer] = await Promise.race([once(worker, "message"), failed])
    answers.set(bug.id, answer)
    print(answer)
  }
  failed.catch(() => undefined)
  worker.disconnect()
}

const count = Math.min(Number(given.find((one) => /^\d+$/.test(one)) ?? availableParallelism()), bugs.length)
const script = fileURLToPath(new URL("corpus-worker.ts", import.meta.url))
await Promise.all(Array.from({ length: count }, () => work(fork(script))))

const traces = join(packageRoot, "traces/bugs")
mkdirSync(traces, { recursive: true })
for (const { figures, traceText } of answers.values())
  if (traceText !== "") writeFileSync(join(traces, `${figures.id}.yaml`), traceText)
const figures = all.flatMap(({ id }) => answers.get(id)?.figures ?? before.find((one) => one.id === id) ?? [])
writeFileSync(file, formatFigures(figures))
