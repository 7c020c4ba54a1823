import { parseArgs } from "node:util"
import { installLockProgram, lockBugs } from "../../conformance/locks/bugs.ts"
import { formatCount } from "../../src/support/text.ts"
import { testLocks } from "../../tools/chaos/library.ts"
import type { LockApplication, LockFault } from "../../tools/chaos/locks/types.ts"
import { formatChaosReport } from "../../tools/chaos/report-text.ts"

/*
 * `npm run bench -- locks [--fixed] [--real] [--seed N]… [NAME…]` prints rows for BENCHMARKS.md on stdout, and each report on
 * stderr. `--real` replays each failure on real ZooKeeper, and adds a column with the result.
 */
const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    fixed: { type: "boolean", default: false },
    real: { type: "boolean", default: false },
    seed: { type: "string", multiple: true, default: ["1"] },
  },
})
const chosen = Object.entries(lockBugs).filter(([name]) => names.length === 0 || names.includes(name))
if (chosen.length < names.length) throw new Error(`Name any of ${Object.keys(lockBugs).join(", ")}.`)

async function replayOnRealServers(command: LockApplication, plan: readonly LockFault[]): Promise<string> {
  const report = await testLocks(command, { plan, real: true })
  console.error(formatChaosReport(report).join("\n"))
  const { failure, verdict } = report
  return failure?.confirmation
    ? `${failure.property} in ${failure.repeats} of ${formatCount(failure.reruns, "attempt")}`
    : `not confirmed (${verdict})`
}

for (const [name, bug] of chosen)
  for (const seed of values.seed) {
    const command = installLockProgram(bug, values.fixed)
    const report = await testLocks(command, { seed: Number(seed) })
    console.error([`# ${name}, seed ${seed}`, ...formatChaosReport(report)].join("\n"))
    const { failure, verdict, seconds } = report
    const cells = failure
      ? [
          failure.property,
          Math.round(failure.foundAfter),
          Math.round(seconds),
          failure.plan.map(({ kind }) => kind).join(", "),
        ]
      : [verdict, Math.round(seconds)]
    if (failure && values.real) cells.push(await replayOnRealServers(command, failure.plan))
    console.log(`| ${[name, ...cells].join(" | ")} |`)
  }
