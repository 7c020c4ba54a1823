/** The comparisons with Kafka's ZooKeeper-mode controller that the tests and `npm run compare` make. */

import type { Trace } from "../../../src/formats/trace/read.ts"
import { listStoredTraces } from "../../../src/formats/trace/stored.ts"
import type { ClusterConfig, ClusterState } from "../../../src/model/zk-mode/index.ts"
import type { Comparison, Script } from "../comparison.ts"
import { compareEveryStep, type Difference, type Tally } from "../runner.ts"
import { listAllSteps, readWithCurrentRules, storedTraceFile } from "../traces.ts"
import { isCompared } from "./calls.ts"
import { KafkaControllers } from "./controllers.ts"
import { controllerCounterpart, findObstacle } from "./counterpart.ts"
import { clusterNames, configOf, listControllerRules, randomRunsOf } from "./models.ts"
import { scripts } from "./scripts.ts"

/** A stored trace with the current rules, if the controller can take its steps. */
function toScript(name: string): readonly Script<KafkaControllers, ClusterState>[] {
  const trace = readWithCurrentRules(storedTraceFile(name))
  const config = trace.config as ClusterConfig
  const steps = listAllSteps(trace)
  if (findObstacle(config) !== undefined || !steps.every(({ action }) => isCompared(action))) return []
  return [{ name, build: (real) => ({ counterpart: controllerCounterpart(real, config), steps }) }]
}

export const controllerComparison: Comparison<KafkaControllers, ClusterState> = {
  name: "controller",
  sources: [
    "zk-mode/controller/",
    "zk-mode/zookeeper-client/",
    "zk-mode/zookeeper-purpose.ts",
    "zk-mode/actions/zookeeper-client.ts",
    "zk-mode/actions/administration/elections.ts",
    "zk-mode/actions/administration/reassignment.ts",
  ],
  setups: clusterNames.map((name, index) => ({
    name,
    about: `in the cluster ${name}`,
    seedOf: (seed) => seed * 100 + index,
    build(real, rules) {
      const counterpart = controllerCounterpart(real, configOf(name, rules))
      return { counterpart, randomRuns: randomRunsOf(name, counterpart.model) }
    },
  })),
  scripts,
  listTraces: () => listStoredTraces("cluster").flatMap(toScript),
  release: { runs: 240, seed: 2 },
  listOtherRules: listControllerRules,
  open: () => new KafkaControllers(),
}

export async function compareControllerTrace(
  real: KafkaControllers,
  trace: Trace,
  tally?: Tally,
): Promise<Difference | undefined> {
  return await compareEveryStep(controllerCounterpart(real, trace.config as ClusterConfig), listAllSteps(trace), tally)
}
