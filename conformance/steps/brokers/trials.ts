/** The runs in which a rule of brokers or controller may differ from Kafka. */

import * as fc from "fast-check"
import { followSteps } from "../../../src/engine/walk.ts"
import { readStoredTrace } from "../../../src/formats/trace/stored.ts"
import type { KraftCluster, KraftClusterConfig } from "../../../src/model/kraft/index.ts"
import type { OtherRule, Trial } from "../other-rules.ts"
import { listTransitions } from "../runner.ts"
import { listAllSteps, listTracesOfRule, readWithCurrentRules, storedTraceFile } from "../traces.ts"
import type { KafkaCluster } from "./cluster.ts"
import { brokerCounterpart, findObstacle } from "./counterpart.ts"
import { type ClusterName, clusters, configOf, randomRunsOf } from "./models.ts"

/** The clusters take turns. */
export function* randomTrials(
  cluster: KafkaCluster,
  rule: OtherRule,
  runsPerCluster: number,
): Iterable<Trial<KraftCluster>> {
  const pairs = (Object.keys(clusters) as ClusterName[]).map((name) => ({
    name,
    changed: brokerCounterpart(cluster, configOf(name, [rule]), "slow"),
    current: brokerCounterpart(cluster, configOf(name), "slow"),
  }))
  for (let seed = 1; seed <= runsPerCluster; seed += 1)
    for (const { name, ...pair } of pairs)
      for (const { steps } of fc.sample(randomRunsOf(pair.changed.model), { seed, numRuns: 1 }))
        yield { source: `${name} ${seed}`, steps, ...pair }
}

/** The stored traces that have the rule, and those of the bugs that it fixes. */
export function* traceTrials(cluster: KafkaCluster, rule: OtherRule): Iterable<Trial<KraftCluster>> {
  const { group, name, value } = rule
  for (const source of listTracesOfRule("kraft", rule)) {
    const config = readStoredTrace(source).config as KraftClusterConfig
    const directories = config.budgets.diskFailures > 0 ? ["kraft.directoryAssignment=reported"] : []
    const current = readWithCurrentRules(storedTraceFile(source), directories)
    if (findObstacle(current.config as KraftClusterConfig) !== undefined) continue
    const changed = readWithCurrentRules(storedTraceFile(source), [...directories, `${group}.${name}=${value}`])
    yield {
      source,
      steps: [...listTransitions(changed.model, followSteps(changed.model, listAllSteps(changed)))],
      changed: brokerCounterpart(cluster, changed.config as KraftClusterConfig, "slow"),
      current: brokerCounterpart(cluster, current.config as KraftClusterConfig, "slow"),
    }
  }
}
