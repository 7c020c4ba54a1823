/** The ensembles whose random runs are compared, and how often those runs take each action. */

import { zooKeeperSystem } from "../../../properties/systems/zookeeper.ts"
import type { Model } from "../../../src/engine/index.ts"
import { type ZooKeeperConfig, type ZooKeeperState, zooKeeperConfig } from "../../../src/model/zookeeper/index.ts"
import { listOtherRules, type OtherRule } from "../other-rules.ts"
import { WeightedRuns, type Weights } from "../weighted-runs.ts"

type Settings = Readonly<Record<string, unknown>>

interface Ensemble {
  readonly servers: number
  readonly zookeeper?: Settings
  /** Beside `everyday`. */
  readonly budgets?: Settings
}

/** The weights limit these, and no run spends them. */
const everyday = { serverCrashes: 99, cuts: 99, timeouts: 99, transactions: 99, nodeChanges: 99, writes: 0 }

const ensembles = {
  three: { servers: 3 },
  four: { servers: 4 },
  five: { servers: 5 },
  "log-on-disk": { servers: 3, zookeeper: { commitLogCount: 1 } },
  snapshots: { servers: 3, zookeeper: { commitLogCount: 2, logOnDisk: "tooLarge" } },
  "disk-faults": {
    servers: 3,
    budgets: { diskErrors: 2, epochWriteFailures: 2, serverDiskLosses: 1, stalledCommits: 1 },
  },
} as const satisfies Record<string, Ensemble>

export type EnsembleName = keyof typeof ensembles

export const ensembleNames = Object.keys(ensembles) as readonly EnsembleName[]

export const listEnsembleRules = (): readonly OtherRule[] => listOtherRules(zooKeeperSystem)

/** `rules` replaces current rules. */
export function configOf(name: EnsembleName, rules: readonly OtherRule[] = []): ZooKeeperConfig {
  const { servers, zookeeper, budgets }: Ensemble = ensembles[name]
  const others = Object.fromEntries(rules.map((rule) => [rule.name, rule.value]))
  return zooKeeperConfig.parse({
    servers,
    clients: 0,
    zookeeper: { grain: "server", ...zookeeper, ...others },
    budgets: { ...everyday, ...budgets },
  })
}

const weightsByKind = { protocol: 128, healing: 48, workload: 12, fault: 2 }

const otherWeights: Weights = { LearnerTimesOut: 6, CutLink: 1, ConcludeElectionEarly: 24, HandleNotification: 256 }

const stepsInRun = 400

/** So long is one kind of step slow, and others overtake it. */
const stepsInPhase = 50

export function randomRunsOf(model: Model<ZooKeeperState>): WeightedRuns<ZooKeeperState> {
  const weights = model.actions.map(({ name, kind }) => [name, otherWeights[name] ?? weightsByKind[kind]])
  return new WeightedRuns(model, Object.fromEntries(weights), stepsInRun, stepsInPhase)
}
