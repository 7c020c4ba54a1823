import { parseArgs } from "node:util"
import { QuorateError } from "../../src/support/errors.ts"
import { formatNumber } from "../../src/support/text.ts"
import { runCommand } from "../run-command.ts"
import { KafkaCluster } from "./brokers/cluster.ts"
import { clocks } from "./brokers/counterpart.ts"
import { type ClusterName, clusters, listBrokerRules } from "./brokers/models.ts"
import { compareBrokers, compareBrokerTrace } from "./brokers/suite.ts"
import type { OtherRule } from "./other-rules.ts"
import { KafkaNodes } from "./quorum/nodes.ts"
import { compareQuorums, compareTrace } from "./quorum/suite.ts"
import { atRest, type ComparisonOptions, countSteps, type Difference, formatDifference, type Tally } from "./runner.ts"
import { isQuorumTrace, readWithCurrentRules } from "./traces.ts"
import { RealEnsemble } from "./zookeeper/ensemble.ts"
import { ensembleNames, listEnsembleRules } from "./zookeeper/models.ts"
import { compareEnsembles, compareEnsembleTrace } from "./zookeeper/suite.ts"

const clusterNames = Object.keys(clusters) as ClusterName[]

const usage = `npm run compare -- static|dynamic|brokers|CLUSTER|zookeeper|ENSEMBLE [--runs N] [--seed N] [--rule NAME=VALUE]…
npm run compare -- TRACE.yaml

Takes the steps of the model kraft on Kafka's own classes, or those of zookeeper on ZooKeeper's, and prints the first difference.
static and dynamic are kinds of quorums. brokers stands for all clusters: ${clusterNames.join(", ")}.
zookeeper stands for all ensembles: ${ensembleNames.join(", ")}.
--rule changes a rule of the model, such as votes=twice. A trace runs with the current rules.`

type Rules = Readonly<Record<string, string>>

const isTrace = (target: string): boolean => /\.ya?ml$/i.test(target)

function parseOptions(args: string[]): { target: string; runs: number; seed: number; rules: Rules } {
  const text = { type: "string" } as const
  const options = { runs: text, seed: text, rule: { ...text, multiple: true } } as const
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true })
  const { runs = "200", seed = "1", rule = [] } = values
  const [target = "", ...more] = positionals
  const isKnown =
    isTrace(target) || ["static", "dynamic", "brokers", ...clusterNames, "zookeeper", ...ensembleNames].includes(target)
  const isValid = /^[1-9]\d*$/.test(runs) && /^\d+$/.test(seed) && rule.every((one) => /^\w+=\w+$/.test(one))
  if (!isKnown || !isValid || more.length > 0) throw new QuorateError("USAGE", usage)
  const [option] = Object.keys(values)
  if (option !== undefined && isTrace(target))
    throw new QuorateError("USAGE", `--${option} has no effect on a trace. Remove it`)
  const rules = Object.fromEntries(rule.map((one) => one.split("=")))
  return { target, runs: Number(runs), seed: Number(seed), rules }
}

async function using<R extends { close(): Promise<void> }, T>(real: R, compare: (real: R) => Promise<T>): Promise<T> {
  try {
    return await compare(real)
  } finally {
    await real.close()
  }
}

function findRules(given: Rules, known: readonly OtherRule[], owner: string): readonly OtherRule[] {
  return Object.entries(given).map(([name, value]) => {
    const rule = known.find((other) => other.name === name && other.value === value)
    if (rule !== undefined) return rule
    const problem = `${name}=${value} is no older, unreleased or wrong rule of ${owner}`
    throw new QuorateError("USAGE", `${problem}. \`quorate explain ${name}\` lists the values of a rule`)
  })
}

function compareRuns(target: string, options: ComparisonOptions, given: Rules): Promise<Difference | undefined> {
  if (target === "static" || target === "dynamic")
    return using(new KafkaNodes(), (nodes) => compareQuorums(nodes, target, options, given))
  const ensembles = ensembleNames.filter((name) => target === "zookeeper" || target === name)
  if (ensembles.length > 0) {
    const rules = findRules(given, listEnsembleRules(), "ZooKeeper")
    return using(new RealEnsemble(), (real) => compareEnsembles(real, { ...options, names: ensembles, rules }))
  }
  const rules = findRules(given, listBrokerRules(), "brokers or controller")
  const names = clusterNames.filter((name) => target === "brokers" || target === name)
  return using(new KafkaCluster(), (cluster) => compareBrokers(cluster, { ...options, names, rules }))
}

/** `about` says what was compared, if a command compares several things. */
function report(difference: Difference | undefined, tally: Tally, about = ""): void {
  const steps = formatNumber(countSteps(tally))
  const hasListed = [...tally.keys()].some((name) => name.startsWith("(") && name !== atRest)
  const kind = hasListed ? "unlisted difference" : "difference"
  if (difference === undefined) console.log(`✓ No ${kind} in ${steps} steps${about}`)
  else console.log(`${formatDifference(difference)}${about}`)
  if (difference !== undefined) process.exitCode = 1
}

async function compareFile(file: string): Promise<void> {
  const trace = readWithCurrentRules(file)
  const tally: Tally = new Map()
  if (trace.system.name === "zookeeper")
    return report(await using(new RealEnsemble(), (real) => compareEnsembleTrace(real, trace, tally)), tally)
  if (isQuorumTrace(trace))
    return report(await using(new KafkaNodes(), (nodes) => compareTrace(nodes, trace, tally)), tally)
  await using(new KafkaCluster(), async (cluster) => {
    for (const clock of clocks) {
      tally.clear()
      report(await compareBrokerTrace(cluster, trace, clock, tally), tally, `, with the ${clock} clock`)
    }
  })
}

/** `npm run compare`. */
await runCommand(async () => {
  const { target, rules, ...options } = parseOptions(process.argv.slice(2))
  if (isTrace(target)) return compareFile(target)
  const tally: Tally = new Map()
  const difference = await compareRuns(target, { ...options, tally }, rules)
  for (const [action, count] of [...tally].sort()) console.log(`${formatNumber(count).padStart(9)}  ${action}`)
  console.log()
  report(difference, tally)
})
