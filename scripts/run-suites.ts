// Runs the suites of a tier, or those that are named: `npm run test:release -- corpus engines`.
//
// Suites with real programs wait much of their time, but have time limits. So they run one after another, while the others run
// beside them at the lowest priority. A failure stops no other suite.
import { spawn, spawnSync } from "node:child_process"
import { once } from "node:events"
import { constants, setPriority } from "node:os"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { packageRoot } from "../src/support/package-root.ts"
import { type Suite, suites } from "../test/setup/suites.ts"

interface SuiteResult {
  readonly name: string
  readonly hasPassed: boolean
  readonly seconds: number
}

const vitest = ["node_modules/vitest/vitest.mjs", "run", "--reporter=dot", "--reporter=./test/setup/times.ts"]

/** Prints the output of a suite at its end, because two suites run at once. */
async function runSuite({ name, filesAtOnce }: Suite): Promise<SuiteResult> {
  console.log(`Starting ${name}`)
  const start = performance.now()
  const child = spawn(process.execPath, [...vitest, `--project=${name}`], {
    cwd: packageRoot,
    stdio: ["ignore", "pipe", "pipe"],
  })
  if (filesAtOnce === undefined && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW)
  const [out, err, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")])
  console.log(`Suite ${name}\n${out}${err}`)
  return { name, hasPassed: code === 0, seconds: Math.round((performance.now() - start) / 1000) }
}

async function runInTurn(some: readonly Suite[]): Promise<readonly SuiteResult[]> {
  const results: SuiteResult[] = []
  for (const suite of some) results.push(await runSuite(suite))
  return results
}

const installPrograms = (): boolean =>
  spawnSync("bash", [join(packageRoot, ".ci/install")], { stdio: "inherit" }).status === 0

const [tier, ...names] = process.argv.slice(2)
const ofTier = suites.filter((suite) => suite.tier === tier)
const known = ofTier.map(({ name }) => name)
const unknown = names.find((name) => !known.includes(name))
if (unknown !== undefined) {
  console.error(`Usage: npm run test:${tier} -- [SUITE…]\nExpected some of ${known.join(", ")}, found ${unknown}`)
  process.exit(64)
}

const chosen = ofTier.filter(({ name }) => names.length === 0 || names.includes(name))
const withPrograms = chosen.filter(({ filesAtOnce }) => filesAtOnce !== undefined)
const others = chosen.filter((suite) => !withPrograms.includes(suite))
if (withPrograms.length > 0 && !installPrograms()) process.exit(1)

const results = (await Promise.all([runInTurn(withPrograms), runInTurn(others)])).flat()
for (const { name, hasPassed, seconds } of results)
  console.log(`${hasPassed ? "✓" : "✗"} ${name}: ${Math.floor(seconds / 60)} min ${seconds % 60} s`)
process.exitCode = results.every(({ hasPassed }) => hasPassed) ? 0 : 1
