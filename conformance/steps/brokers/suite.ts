/** The comparisons of brokers and controller that the tests and `npm run compare` make. */

import { followSteps } from "../../../src/engine/walk.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import type { KraftClusterConfig } from "../../../src/model/kraft/index.ts"
import type { OtherRule } from "../other-rules.ts"
import {
  type ComparisonOptions,
  compareEveryStep,
  compareRandomRuns,
  type Difference,
  findRefusedStep,
  listTransitions,
  type Tally,
} from "../runner.ts"
import { listAllSteps } from "../traces.ts"
import type { KafkaCluster } from "./cluster.ts"
import { brokerCounterpart, type Clock, clocks } from "./counterpart.ts"
import { type ClusterName, clusters, configOf, randomRunsOf } from "./models.ts"

export interface BrokerComparison extends ComparisonOptions {
  readonly names?: readonly ClusterName[]
  /** Replaces current rules of the model. */
  readonly rules?: readonly OtherRule[]
}

/** Divides the runs among the clusters and the two clocks. */
export async function compareBrokers(
  cluster: KafkaCluster,
  { runs, seed, names = Object.keys(clusters) as ClusterName[], rules, ...options }: BrokerComparison,
): Promise<Difference | undefined> {
  const cases = names.flatMap((name) => clocks.map((clock) => ({ name, clock })))
  for (const [index, { name, clock }] of cases.entries()) {
    const counterpart = brokerCounterpart(cluster, configOf(name, rules), clock)
    const share = { ...options, seed: seed * 2 + (index % 2), runs: Math.ceil(runs / cases.length) }
    const difference = await compareRandomRuns(counterpart, randomRunsOf(counterpart.model), share)
    if (difference !== undefined)
      return { ...difference, lines: [...difference.lines, `in the cluster ${name}, with the ${clock} clock`] }
  }
  return undefined
}

/** Compares every step of a trace, with each prompt delivery as a step of its own. */
export async function compareBrokerTrace(
  cluster: KafkaCluster,
  trace: Trace,
  clock: Clock,
  tally?: Tally,
): Promise<Difference | undefined> {
  const counterpart = brokerCounterpart(cluster, trace.config as KraftClusterConfig, clock)
  const steps = listAllSteps(trace)
  const path = followSteps(trace.model, steps)
  return findRefusedStep(steps, path) ?? compareEveryStep(counterpart, [...listTransitions(trace.model, path)], tally)
}
