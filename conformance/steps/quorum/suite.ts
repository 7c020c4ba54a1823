/** The comparisons of the quorum that the tests and `npm run compare` make. */

import { kraftSystem } from "../../../properties/systems/kraft.ts"
import type { Model } from "../../../src/engine/index.ts"
import { followSteps } from "../../../src/engine/walk.ts"
import { judgeTrace } from "../../../src/formats/trace/judge.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { listStoredTraces, readStoredTrace } from "../../../src/formats/trace/stored.ts"
import { type KraftCluster, type KraftClusterConfig, kraftCluster } from "../../../src/model/kraft/index.ts"
import { quorumBehaviour } from "../../../src/model/kraft/quorum/behaviour.ts"
import { buildQuorum } from "../../../test/helpers/clusters/kraft-quorum.ts"
import { buildRun, quorumRuns } from "../../../test/helpers/model/quorum-runs.ts"
import type { Comparison } from "../comparison.ts"
import { listOtherRules } from "../other-rules.ts"
import { atRest, type Counterpart, compareEveryStep, type Difference, listTransitions, type Tally } from "../runner.ts"
import { listAllSteps, readWithCurrentRules, storedTraceFile } from "../traces.ts"
import { WeightedRuns } from "../weighted-runs.ts"
import { actionsWithoutCalls } from "./calls.ts"
import { quorumCounterpart } from "./counterpart.ts"
import { quorums, weights } from "./models.ts"
import { KafkaNodes } from "./nodes.ts"
import { findChangeOfLeaders } from "./stuck.ts"

/** Enough for several elections and changes of the voters. */
const stepsInRun = 100

export const quorumComparison: Comparison<KafkaNodes, KraftCluster> = {
  name: "quorum",
  sources: ["kraft/quorum/"],
  setups: Object.entries(quorums).flatMap(([name, ofKind]) =>
    ofKind.map((quorum) => ({
      name,
      about: `with ${JSON.stringify(quorum.kraft)}, ${quorum.start}`,
      seedOf: (seed) => seed,
      build(nodes, rules) {
        const { model, config } = buildQuorum(quorum, Object.fromEntries(rules.map((rule) => [rule.name, rule.value])))
        return {
          counterpart: quorumCounterpart(nodes, model, config),
          randomRuns: new WeightedRuns(model, weights, stepsInRun, stepsInRun, quorum.aim),
        }
      },
    })),
  ),
  scripts: quorumRuns.map((run) => ({
    name: run.name,
    build(nodes) {
      const { model, config, steps } = buildRun(run)
      return { counterpart: quorumCounterpart(nodes, model, config), steps }
    },
  })),
  listTraces: () =>
    listQuorumTraces().map((name) => ({
      name,
      build(nodes) {
        const trace = readWithCurrentRules(storedTraceFile(name))
        const config = trace.config as KraftClusterConfig
        // Each prompt delivery is a step of its own, so that no effect asks guards, whose branches would count as compared.
        const model = kraftCluster({ ...config, prompt: [], late: undefined })
        const steps = [...listTransitions(trace.model, followSteps(trace.model, listAllSteps(trace)))]
        return { counterpart: quorumCounterpart(nodes, model, config), steps }
      },
    })),
  release: { runs: 5200, seed: 2 },
  listOtherRules: () => listOtherRules(kraftSystem).filter(({ name }) => name in quorumBehaviour),
  open: () => new KafkaNodes(),
}

/** The stored traces in which controllers take steps of their own, and only such that these nodes can take. */
const listQuorumTraces = (): readonly string[] =>
  listStoredTraces("kraft").filter((name) => {
    const { config, steps, healing = [] } = readStoredTrace(name)
    const isRunnable = [...steps, ...healing].every(({ action }) => !(action in actionsWithoutCalls))
    return (config as KraftClusterConfig).kraft.grain !== "log" && isRunnable
  })

export const traceCounterpart = (nodes: KafkaNodes, { model, config }: Trace): Counterpart<KraftCluster> =>
  quorumCounterpart(nodes, model as Model<KraftCluster>, config as KraftClusterConfig)

/** Compares every step of a trace. If the model never recovers after them, Kafka must not either. */
export async function compareTrace(
  nodes: KafkaNodes,
  trace: Trace,
  tally: Tally = new Map(),
): Promise<Difference | undefined> {
  // A trace ends at its violation, which can be a lost commit. The prompt deliveries of that step are compared too.
  const counterpart = { ...traceCounterpart(nodes, trace), endsRun: () => false }
  const steps = listAllSteps(trace)
  const difference = await compareEveryStep(counterpart, steps, tally)
  if (difference !== undefined || !endsStuck(trace)) return difference
  tally.set(atRest, (tally.get(atRest) ?? 0) + 1)
  const change = await findChangeOfLeaders(nodes, followSteps(counterpart.model, steps).states.at(-1) as KraftCluster)
  return change === undefined ? undefined : { steps, lines: [change] }
}

/** Whether a liveness property is violated, and the model has no more steps to take than those of the trace. */
function endsStuck(trace: Trace): boolean {
  const judgement = judgeTrace(trace)
  return judgement.kind === "violated" && judgement.healing?.length === (trace.data.healing ?? []).length
}
