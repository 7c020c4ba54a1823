import { parseArgs } from "node:util"
import { installLockProgram, lockBugs } from "../../conformance/locks/bugs.ts"
import { testLocks } from "../../src/commands/chaos/library.ts"
import { formatChaosReport } from "../../src/commands/chaos/report-text.ts"

/* `npm run bench:locks -- [--fixed] [--seed N]… [NAME…]` prints rows for BENCHMARKS.md on stdout, and each report on stderr. */
const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { fixed: { type: "boolean", default: false }, seed: { type: "string", multiple: true, default: ["1"] } },
})
const chosen = Object.entries(lockBugs).filter(([name]) => names.length === 0 || names.includes(name))
if (chosen.length < names.length) throw new Error(`Name any of ${Object.keys(lockBugs).join(", ")}.`)

for (const [name, bug] of chosen)
  for (const seed of values.seed) {
    const report = await testLocks(installLockProgram(bug, values.fixed), { seed: Number(seed) })
    console.error([`# ${name}, seed ${seed}`, ...formatChaosReport(report)].join("\n"))
    const { failure, verdict, seconds } = report
    const cells = failure
      ? [
          failure.promise,
          Math.round(failure.foundAfter),
          Math.round(seconds),
          failure.plan.map(({ kind }) => kind).join(", "),
        ]
      : [verdict, Math.round(seconds)]
    console.log(`| ${[name, ...cells].join(" | ")} |`)
  }
