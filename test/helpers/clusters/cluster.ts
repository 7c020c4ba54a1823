import { runFairly } from "../../../src/engine/healing.ts"
import type { Model, Step } from "../../../src/engine/index.ts"
import { replicaName } from "../../../src/model/broker/index.ts"
import { type ClusterConfig, clusterConfig, noBudgets } from "../../../src/model/zk-mode/config.ts"
import { paths, type StoredPartition } from "../../../src/model/zk-mode/index.ts"
import { cluster } from "../../../src/model/zk-mode/model.ts"
import type { ClusterState } from "../../../src/model/zk-mode/state.ts"
import { authoritativeTree } from "../../../src/model/zookeeper/index.ts"
import { cached } from "../../../src/support/collections.ts"
import { invariant } from "../../../src/support/errors.ts"
import { run } from "./zookeeper.ts"

type Given = Readonly<Record<string, unknown>>

/** To settle a new cluster takes longer than most tests. */
const models = new Map<string, Model<ClusterState>>()

/**
 * For tests: a cluster with only the faults and changes that its budgets allow. A link that breaks keeps its messages.
 */
export function clusterOf(given: Given, budgets: Given = {}): Model<ClusterState> {
  const config: ClusterConfig = clusterConfig.parse({
    start: "settled",
    inFlight: "kept",
    ...given,
    budgets: { ...noBudgets, ...budgets },
  })
  return cached(models, JSON.stringify(config), () => cluster(config))
}

/** Limits for `runUntil`: the steps that must not happen, and when to stop. */
export interface RunLimits {
  readonly hold?: (step: Step) => boolean
  readonly until?: (state: ClusterState) => boolean
  /** Whether crashed processes restart and cut links heal. */
  readonly healing?: boolean
}

const stepsMax = 3_000

/** For tests: the system goes on by itself, whoever waited longest first, until something is so, or nothing is left. */
export function runUntil(model: Model<ClusterState>, from: ClusterState, course: RunLimits = {}): ClusterState {
  const { hold, until, healing = false } = course
  const actions = model.actions.filter(({ kind }) => kind === "protocol" || (healing && kind === "healing"))
  const mayRun = hold && ((step: Step) => !hold(step))
  const { state, settled } = runFairly(actions, from, stepsMax, { ...(mayRun && { mayRun }), ...(until && { until }) })
  if (until === undefined) invariant(settled, "the cluster does not come to rest")
  else invariant(until(state), "the cluster comes to rest before it gets there")
  return state
}

/** For tests: runs some steps, and lets the cluster come to rest after each. */
export const oneByOne = (
  model: Model<ClusterState>,
  from: ClusterState,
  ...steps: readonly Parameters<typeof run>[2][]
): ClusterState => steps.reduce((state, step) => runUntil(model, run(model, state, step)), from)

/** For tests: the broker that is the controller. If several believe so, the one that was elected last. */
export function controllerOf({ controllers }: ClusterState): number {
  const active = Object.keys(controllers).map(Number)
  return active.reduce((a, b) => ((controllers[b]?.epoch ?? -1) > (controllers[a]?.epoch ?? -1) ? b : a))
}

/** For tests: the state of a partition in ZooKeeper. */
export const storedState = (state: ClusterState, partition: string): StoredPartition | undefined =>
  authoritativeTree(state).nodes[paths.state(partition)]?.data as StoredPartition | undefined

/** For tests: the numbers of the records in a broker's log. */
export const recordsAt = (state: ClusterState, broker: number, partition: string): readonly number[] | undefined =>
  state.replicas[replicaName(broker, partition)]?.log.flatMap((entry) => entry?.value ?? [])

/** For tests: whether a step is one of some actions of a broker, or concerns it as a follower. */
export const isOf =
  (broker: number, ...actions: readonly string[]) =>
  ({ action, choice }: Step): boolean => {
    const { broker: actor, follower } = choice as { readonly broker?: number; readonly follower?: number }
    return actions.includes(action) && (actor === broker || follower === broker)
  }

/**
 * For tests: three brokers with a replica of the same partition. Broker 1 is its preferred leader, and acks=all needs
 * two replicas.
 */
export const threeReplicas = (behaviour: Given = {}, clients = 1): Given => ({
  zookeeper: { servers: 1 },
  kafka: {
    brokers: 3,
    clients,
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 } },
    ...behaviour,
  },
})
