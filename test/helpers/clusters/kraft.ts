import { runFairly } from "../../../src/engine/healing.ts"
import type { Model, Step } from "../../../src/engine/index.ts"
import { kraftClusterConfig, noKraftBudgets } from "../../../src/model/kraft/config.ts"
import { committedVersion } from "../../../src/model/kraft/metadata-log.ts"
import { kraftCluster } from "../../../src/model/kraft/model.ts"
import type { KraftCluster } from "../../../src/model/kraft/state.ts"
import type { Rules } from "../../../src/model/rules.ts"
import { invariant } from "../../../src/support/errors.ts"

type Given = Readonly<Record<string, unknown>>

/** For tests: three brokers with a replica of one partition, whose preferred leader is broker 1, and only these faults. */
export const threeReplicas = (
  budgets: Given = {},
  { kraft = {}, kafka = {}, start = "settled" }: Given = {},
  rules: Rules = {},
) =>
  kraftCluster(
    kraftClusterConfig.parse({
      kraft,
      kafka: {
        brokers: 3,
        topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 } },
        ...(kafka as object),
      },
      start,
      inFlight: "kept",
      budgets: { ...noKraftBudgets, ...budgets },
    }),
    rules,
  )

/** For tests: the same, with controllers that vote and fetch. */
export const withVoters = (budgets: Given, kraft: object = {}, start = "settled") =>
  threeReplicas(budgets, { kraft: { grain: "raft", ...kraft }, start })

/** For tests: the partition as the committed metadata has it. */
export const ordersPartition = (state: KraftCluster) => committedVersion(state).metadata.partitions["orders-0"]

/** For tests: a broker's replica of the partition. */
export const ordersReplica = (state: KraftCluster, broker: number) => state.replicas[`${broker}/orders-0`]

/** For tests: whether a broker reads metadata in a step. */
export const readsOf =
  (broker: number) =>
  ({ action, choice }: Step): boolean =>
    action === "ReadMetadata" && (choice as { readonly broker: number }).broker === broker

/** For tests: the cluster goes on by itself, without some steps, until something is so or nothing is left to do. */
export function runUntil(
  model: Model<KraftCluster>,
  from: KraftCluster,
  hold: (step: Step) => boolean = () => false,
  until?: (state: KraftCluster) => boolean,
): KraftCluster {
  const actions = model.actions.filter(({ kind }) => kind === "protocol")
  const mayRun = (step: Step) => !hold(step)
  const { state, settled } = runFairly(actions, from, 3_000, { mayRun, ...(until && { until }) })
  invariant(until === undefined ? settled : until(state), "the cluster does not get there")
  return state
}
