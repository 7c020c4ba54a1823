import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import type { ZooKeeperBehaviour, ZooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { type AllowedEvents, readAllowedEvents } from "./events.ts"
import { definePrecondition, type Precondition } from "./precondition.ts"

/** The configuration of an ensemble, alone or with Kafka. */
export type EnsembleConfig = ZooKeeperConfig | ClusterConfig

/** What preconditions read of an ensemble. */
export interface EnsembleFacts extends AllowedEvents {
  readonly config: EnsembleConfig
  readonly zookeeper: ZooKeeperBehaviour
  readonly servers: number
  /** Plain clients, or brokers. */
  readonly clients: number
}

const serverBudgets = ["diskErrors", "truncationErrors", "stalledCommits", "staleConnections", "snapshots"]

/** The budgets without an effect, at each level of detail. */
const idleBudgets = {
  atomic: [...serverBudgets, "timeouts", "transactions", "nodeChanges", "serverSnapshotLosses", "epochWriteFailures"],
  zab: [...serverBudgets, "memberChanges"],
  server: ["memberChanges"],
} as const

function readEnsembleFacts(config: EnsembleConfig): EnsembleFacts {
  const { zookeeper } = config
  const sizes =
    "kafka" in config
      ? { servers: config.zookeeper.servers, clients: config.kafka.brokers }
      : { servers: config.servers, clients: config.clients }
  return { ...readAllowedEvents(config, idleBudgets[zookeeper.grain]), ...sizes, config, zookeeper }
}

/** A precondition of an ensemble. */
export const ensemblePrecondition = (
  says: string,
  isMet: (ensemble: EnsembleFacts) => boolean,
): Precondition<EnsembleConfig> => definePrecondition(says, (config) => isMet(readEnsembleFacts(config)))

/** The precondition of a goal. It does not count on sites, whose faults may never hit the right process. */
export const ensembleGoalPrecondition = (
  says: string,
  isMet: (ensemble: EnsembleFacts) => boolean,
): Precondition<EnsembleConfig> =>
  definePrecondition(says, (config) => isMet(readEnsembleFacts({ ...config, sites: undefined })))
