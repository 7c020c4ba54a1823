/** The comparisons of the quorum that the tests and `npm run compare` make. */

import { join } from "node:path"
import { systems } from "../../../properties/systems.ts"
import type { Model } from "../../../src/engine/index.ts"
import { parseOverride } from "../../../src/formats/spec/overrides.ts"
import { readTrace } from "../../../src/formats/trace/read.ts"
import { listStoredTraces, readStoredTrace } from "../../../src/formats/trace/stored.ts"
import type { KraftCluster, KraftClusterConfig } from "../../../src/model/kraft/index.ts"
import { quorumBehaviour } from "../../../src/model/kraft/quorum/behaviour.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { buildQuorum } from "../../../test/drivers/kraft-quorum.ts"
import { type ComparisonOptions, compareRandomRuns, compareSteps, type Difference, type Tally } from "../runner.ts"
import { WeightedRuns } from "../weighted-runs.ts"
import { actionsWithoutCalls } from "./calls.ts"
import { quorumCounterpart } from "./counterpart.ts"
import { quorums, weights } from "./models.ts"
import type { KafkaNodes } from "./nodes.ts"

/** Enough for several elections and changes of the voters. */
const stepsInRun = 100

/** Divides the runs among the quorums of a kind. `rules` replaces current rules of the model. */
export async function compareQuorums(
  nodes: KafkaNodes,
  kind: keyof typeof quorums,
  { runs, ...options }: ComparisonOptions,
  rules: Readonly<Record<string, string>> = {},
): Promise<Difference | undefined> {
  for (const quorum of quorums[kind]) {
    const { model, config } = buildQuorum(quorum, rules)
    const share = { ...options, runs: Math.ceil(runs / quorums[kind].length) }
    const difference = await compareRandomRuns(
      quorumCounterpart(nodes, model, config),
      new WeightedRuns(model, weights, stepsInRun),
      share,
    )
    if (difference === undefined) continue
    return { ...difference, lines: [...difference.lines, `with ${JSON.stringify(quorum.kraft)}, ${quorum.start}`] }
  }
  return undefined
}

/** Whether a quorum is static is up to the operator. Every other choice has one value that Kafka 4.4.0 follows. */
const currentRules = Object.entries(quorumBehaviour)
  .filter(([name]) => name !== "voterIdentity")
  .map(([name, schema]) => parseOverride(`kraft.${name}=${schema.parse(undefined)}`))

/** The stored traces in which controllers take steps of their own, and only such that these nodes can take. */
export const listQuorumTraces = (): readonly string[] =>
  listStoredTraces("kraft").filter((name) => {
    const { config, steps, healing = [] } = readStoredTrace(name)
    const isRunnable = [...steps, ...healing].every(({ action }) => !(action in actionsWithoutCalls))
    return (config as KraftClusterConfig).kraft.grain !== "log" && isRunnable
  })

export const storedTraceFile = (name: string): string => join(packageRoot, "traces", `${name}.yaml`)

/** Compares the steps of a trace, its healing, and its loop once. The current rules may not allow all of them. */
export function compareTrace(
  nodes: KafkaNodes,
  file: string,
  rules: "current" | "recorded",
  tally?: Tally,
): Promise<Difference | undefined> {
  const { model, config, data } = readTrace(file, systems, rules === "current" ? currentRules : [])
  const counterpart = quorumCounterpart(nodes, model as Model<KraftCluster>, config as KraftClusterConfig)
  return compareSteps(counterpart, [...data.steps, ...(data.healing ?? []), ...(data.loop ?? [])], tally)
}
