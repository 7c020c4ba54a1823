import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import type { ZooKeeperBehaviour, ZooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { type Events, eventsOf } from "./events.ts"
import { type Need, need } from "./need.ts"

/** The configuration of an ensemble, alone or with Kafka. */
export type EnsembleConfig = ZooKeeperConfig | ClusterConfig

/** What preconditions read of an ensemble. */
export interface Ensemble extends Events {
  readonly config: EnsembleConfig
  readonly zookeeper: ZooKeeperBehaviour
  readonly servers: number
  /** Plain clients, or brokers. */
  readonly clients: number
}

const ofServers = ["diskErrors", "truncationErrors", "stalledCommits", "staleConnections", "snapshots"]

/** The budgets without an effect, at each level of detail. */
const idleBudgets = {
  atomic: [...ofServers, "timeouts", "transactions", "nodeChanges", "serverSnapshotLosses", "epochWriteFailures"],
  zab: [...ofServers, "memberChanges"],
  server: ["memberChanges"],
} as const

function ensembleOf(config: EnsembleConfig): Ensemble {
  const { zookeeper } = config
  const sizes =
    "kafka" in config
      ? { servers: config.zookeeper.servers, clients: config.kafka.brokers }
      : { servers: config.servers, clients: config.clients }
  return { ...eventsOf(config, idleBudgets[zookeeper.grain]), ...sizes, config, zookeeper }
}

/** A precondition of an ensemble. */
export const ensembleNeed = (says: string, isMet: (ensemble: Ensemble) => boolean): Need<EnsembleConfig> =>
  need(says, (config) => isMet(ensembleOf(config)))

/** The precondition of a goal. It does not count on sites, whose faults may never hit the right process. */
export const ensembleGoalNeed = (says: string, isMet: (ensemble: Ensemble) => boolean): Need<EnsembleConfig> =>
  need(says, (config) => isMet(ensembleOf({ ...config, sites: undefined })))
