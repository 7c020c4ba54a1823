// Runs the suites of a tier, or those that are named: `npm run test:release -- corpus engines`.
// With `--shard=2/3`, it runs only the second of three parts of their files.
//
// Suites with real programs wait much of their time, but have time limits. So they run one after another, while the others run
// beside them at the lowest priority. Those others share one run of vitest, so that no core waits for the last file of a suite.
// A failure is printed at once, and stops no other test. The last lines repeat it, because hosted logs often show only their end.
import { spawn, spawnSync } from "node:child_process"
import { once } from "node:events"
import { availableParallelism, constants, setPriority } from "node:os"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { parseArgs } from "node:util"
import { packageRoot } from "../src/support/package-root.ts"
import { failurePrefix } from "../test/setup/progress.ts"
import { type Suite, suites } from "../test/setup/suites.ts"

interface RunResult {
  readonly names: string
  readonly hasPassed: boolean
  readonly seconds: number
  /** One line for each failure. */
  readonly failures: readonly string[]
}

const [tier, ...words] = process.argv.slice(2)
const ofTier = suites.filter((suite) => suite.tier === tier)

function exitWithUsage(problem: string): never {
  console.error(`Usage: npm run test:${tier} -- [SUITE…] [--shard=INDEX/COUNT]\n${problem}`)
  process.exit(64)
}

function readRequest(): { readonly chosen: readonly Suite[]; readonly shard: string | undefined } {
  try {
    const options = { shard: { type: "string" } } as const
    const { values, positionals: names } = parseArgs({ args: words, options, allowPositionals: true })
    const known = ofTier.map(({ name }) => name)
    const unknown = names.find((name) => !known.includes(name))
    if (unknown !== undefined) exitWithUsage(`Expected some of ${known.join(", ")}, found ${unknown}`)
    if (values.shard !== undefined && !/^\d+\/\d+$/.test(values.shard))
      exitWithUsage(`Expected a shard such as 2/3, found ${values.shard}`)
    return { chosen: ofTier.filter(({ name }) => names.length === 0 || names.includes(name)), shard: values.shard }
  } catch (error) {
    return exitWithUsage((error as Error).message)
  }
}

const { chosen, shard } = readRequest()

const vitest = [
  ...["node_modules/vitest/vitest.mjs", "run"],
  ...["default", "./test/setup/progress.ts", "./test/setup/times.ts"].map((name) => `--reporter=${name}`),
  // The default reporter prints a line for each file, and one for each test that takes longer than so many milliseconds.
  "--slowTestThreshold=60000",
  ...(shard === undefined ? [] : [`--shard=${shard}`]),
]

/** Some slow tests of the gate mostly wait, for a timer, a server or npm. With one more worker, no core is idle meanwhile. */
const backgroundWorkers = availableParallelism() + (tier === "gate" ? 1 : 0)

async function runVitest(some: readonly Suite[], { isBackground = false } = {}): Promise<RunResult> {
  const names = some.map(({ name }) => name).join(", ")
  console.log(`Starting ${names}`)
  const start = performance.now()
  const projects = some.map(({ name }) => `--project=${name}`)
  const workers = isBackground ? [`--maxWorkers=${backgroundWorkers}`] : []
  const child = spawn(process.execPath, [...vitest, ...projects, ...workers], {
    cwd: packageRoot,
    stdio: ["ignore", "pipe", "pipe"],
  })
  if (isBackground && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW)
  // Two runs print at once, so only whole lines are passed on.
  const failures: string[] = []
  function passOn(line: string): void {
    console.log(line)
    if (line.startsWith(failurePrefix)) failures.push(line)
  }
  for (const input of [child.stdout, child.stderr]) createInterface({ input }).on("line", passOn)
  const [code] = await once(child, "close")
  return { names, hasPassed: code === 0, seconds: Math.round((performance.now() - start) / 1000), failures }
}

async function runInTurn(some: readonly Suite[]): Promise<readonly RunResult[]> {
  const results: RunResult[] = []
  for (const suite of some) results.push(await runVitest([suite]))
  return results
}

const installPrograms = (): boolean =>
  spawnSync("bash", [join(packageRoot, ".ci/install")], { stdio: "inherit" }).status === 0

const withPrograms = chosen.filter(({ filesAtOnce }) => filesAtOnce !== undefined)
const others = chosen.filter((suite) => !withPrograms.includes(suite))
if (withPrograms.length > 0 && !installPrograms()) process.exit(1)

const inBackground = others.length === 0 ? [] : runVitest(others, { isBackground: true })
const results = (await Promise.all([runInTurn(withPrograms), inBackground])).flat()
for (const { names, hasPassed, seconds, failures } of results) {
  console.log(`${hasPassed ? "✓" : "✗"} ${names}: ${Math.floor(seconds / 60)} min ${seconds % 60} s`)
  for (const failure of failures) console.log(`  ${failure}`)
}
process.exitCode = results.every(({ hasPassed }) => hasPassed) ? 0 : 1
