import { existsSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { applicationBugOptions, applicationBugs, testApplicationBug } from "../../conformance/chaos/application-bugs.ts"
import { type ClientBug, clientBugs, installClientProgram, showsBug } from "../../conformance/chaos/client-bugs.ts"
import { installProgram } from "../../conformance/clients/install.ts"
import { libraries } from "../../conformance/clients/libraries.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { readSaved, serializeFailure } from "../../tools/chaos/cli/saved.ts"
import { runFaultPlan, testApplication } from "../../tools/chaos/library.ts"
import type { ChaosOptions } from "../../tools/chaos/options/types.ts"
import { formatChaosReport } from "../../tools/chaos/report-text.ts"
import type { ChaosReport, FaultPlan, ShrunkFailure } from "../../tools/chaos/types.ts"

/* `npm run bench -- chaos mistakes | fixed | correct | clients [NAME…]` prints rows for BENCHMARKS.md on stdout, and each report on stderr.
 * `--save FOLDER` keeps the plan of each failure, and `real --save FOLDER` replays those on real Kafka.
 *
 * These bugs depend on timing, so a saved plan may miss them on real Kafka. They show there with:
 * - starts at `latest`: slow and kill
 * - exits without a flush: another stop
 * - aiokafka-1134: crash-broker and broker-down
 * - kafka-go-1022: pause in place of expire-member
 * - kafka-python-2628: expire-member, and a delayed OffsetFetch response
 * - librdkafka-4433: move-leaders, and again at OffsetForLeaderEpoch
 * - sarama-2182: lost requests and move-leaders, six times
 * - sarama-3362: move-leaders, twelve times */
const {
  values,
  positionals: [part, ...names],
} = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    runs: { type: "string", default: "40" },
    save: { type: "string" },
    checks: { type: "string", default: "5" },
  },
})
const seed = Number(values.seed)
const checks = Number(values.checks)

function told(name: string, report: ChaosReport): ChaosReport {
  console.error([`# ${name}`, ...formatChaosReport(report)].join("\n"))
  return report
}

function savePlan(name: string, options: ChaosOptions, failure: ShrunkFailure): void {
  if (values.save) writeFileSync(join(values.save, `${name}.json`), serializeFailure(options, failure))
}

const faultsIn = (plan: FaultPlan): string => plan.map(({ kind }) => kind).join(", ") || "none"

async function mistakeRow(name: string): Promise<readonly unknown[]> {
  const { failure, seconds } = told(name, await testApplicationBug(name, false, { seed, budget: 60 }))
  if (failure) savePlan(name, applicationBugOptions(name), failure)
  return [
    applicationBugs[name]?.[0],
    ...(failure
      ? [failure.property, Math.round(failure.foundAfter), Math.round(seconds), faultsIn(failure.plan)]
      : ["not found", "", "", ""]),
  ]
}

async function fixedRow(name: string): Promise<readonly unknown[]> {
  const verdicts: string[] = []
  while (verdicts.length < checks)
    verdicts.push(
      told(name, await testApplicationBug(name, true, { seed: seed + verdicts.length, runs: Number(values.runs) }))
        .verdict,
    )
  return [name, ...verdicts]
}

/** A release has other bugs too. After one of those, the search continues with the next seed. */
async function clientRow(name: string): Promise<readonly unknown[]> {
  const bug = clientBugs[name] as ClientBug
  const [faulty = [], fixed = []] = bug.versions.map((version) => installClientProgram(bug, version))
  for (let spent = 0, next = seed; spent < 300; next += 1) {
    const report = told(name, await testApplication(faulty, { ...bug.options, seed: next, budget: 300 - spent }))
    const { failure } = report
    if (failure?.repeats && showsBug(bug, report)) {
      const controls = await Promise.all(
        Array.from({ length: 8 }, () => runFaultPlan(fixed, failure.plan, bug.options)),
      )
      if (!controls.some((run) => showsBug(bug, run))) {
        savePlan(name, bug.options, failure)
        return [
          name,
          bug.versions.join(" → "),
          Math.round(spent + failure.foundAfter),
          faultsIn(failure.plan),
          `${failure.repeats} of ${failure.reruns}`,
        ]
      }
      console.error("The fixed release fails in that way too.")
    }
    spent += report.seconds
  }
  return [name, bug.versions.join(" → "), "not found", "", ""]
}

const correct = { "kafkajs.mjs": libraries.kafkajs, "librdkafka.py": libraries.librdkafka, "franz.go": libraries.franz }

/** Default checks of a correct program with default client settings. */
async function correctRow(name: string): Promise<readonly unknown[]> {
  const command = installProgram(
    correct[name as keyof typeof correct],
    join(packageRoot, "conformance/chaos/correct", name),
  )
  const reports: ChaosReport[] = []
  while (reports.length < checks)
    reports.push(
      told(name, await testApplication(command, { input: "orders", output: "invoices", seed: seed + reports.length })),
    )
  const seconds = reports.map((report) => Math.round(report.seconds))
  const counts = ["passed", "undecided", "violated"].map(
    (one) => reports.filter(({ verdict }) => verdict === one).length,
  )
  return [name, ...counts, `${Math.min(...seconds)} to ${Math.max(...seconds)}`]
}

/** A failure counts only if real Kafka shows the same property and the same symptom. */
async function realRow(name: string): Promise<readonly unknown[]> {
  if (values.save === undefined) throw new Error("Name the folder of the saved failures with --save.")
  const file = join(values.save, `${name}.json`)
  if (!existsSync(file)) return [name, "not found on the model"]
  const options = { plan: readSaved(file).plan as FaultPlan, real: true }
  const bug = clientBugs[name]
  const report = told(
    name,
    await (bug
      ? testApplication(installClientProgram(bug, bug.versions[0]), { ...bug.options, ...options })
      : testApplicationBug(name, false, options)),
  )
  const { failure, verdict, seconds } = report
  if (failure === undefined) return [name, verdict, Math.round(seconds)]
  const isSame = bug ? showsBug(bug, report) : failure.property === applicationBugs[name]?.[1]
  return [name, isSame ? `${failure.repeats} of ${failure.reruns}` : "another failure", Math.round(seconds)]
}

const parts = {
  mistakes: mistakeRow,
  fixed: fixedRow,
  cured: fixedRow,
  clients: clientRow,
  correct: correctRow,
  real: realRow,
}
const rowOf = parts[part as keyof typeof parts]
const known = Object.keys(
  { clients: clientBugs, correct, real: { ...applicationBugs, ...clientBugs } }[`${part}`] ?? applicationBugs,
)
if (rowOf === undefined || !names.every((name) => known.includes(name)))
  throw new Error(`Name mistakes, fixed, correct, clients or real, and then any of ${known.join(", ")}.`)
for (const name of names.length > 0 ? names : known) console.log(`| ${(await rowOf(name)).join(" | ")} |`)
