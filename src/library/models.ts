/**
 * The built-in models, configuration schemas and properties as the library exports them. They wrap the internal ones,
 * which are imported as `plain…`. An exported schema also applies release profiles and accepts Kafka's setting names,
 * and an exported model remembers the configuration that has built it, so that its violations can be saved as traces.
 */
import { createLossJudge } from "../../properties/kafka/durability.ts"
import { kafkaProperties as plainKafkaProperties } from "../../properties/kafka/index.ts"
import { createLossProperties } from "../../properties/kafka/weak-settings.ts"
import { kraftClusterProperties as plainKraftProperties } from "../../properties/kraft/index.ts"
import { createConditionalProperties } from "../../properties/systems/conditional-properties.ts"
import { systems as plainSystems } from "../../properties/systems.ts"
import { transactionsOnReplicas } from "../../properties/transactions/on-replicas.ts"
import type { Model } from "../engine/index.ts"
import { type Property, withParentProperties } from "../engine/index.ts"
import { extendSystems as extendAll } from "../formats/spec/extension.ts"
import { withOrigin } from "../formats/spec/model-origin.ts"
import { plainConfig } from "../formats/spec/plain-config.ts"
import { profiledConfig } from "../formats/spec/profiled-config.ts"
import type { System } from "../formats/spec/system.ts"
import type { AdminRequest, Answered } from "../model/broker/requests.ts"
import {
  administer as administerKraft,
  type KraftCluster,
  type KraftClusterConfig,
  kraftTransactions,
  kraftClusterConfig as plainKraft,
  kraftCluster as plainKraftModel,
} from "../model/kraft/index.ts"
import {
  administer,
  type ClusterConfig,
  type ClusterState,
  clusterConfig as plainCluster,
  cluster as plainModel,
} from "../model/zk-mode/index.ts"
import {
  zooKeeper as plainEnsemble,
  zooKeeperConfig as plainZooKeeper,
  type ZooKeeperConfig,
  type ZooKeeperState,
} from "../model/zookeeper/index.ts"
import { QuorateError } from "../support/errors.ts"
import { checkOptionNames } from "../support/known-options.ts"
import type { ExtensionOptions } from "./types.ts"

export type { ClusterState, KraftCluster }

/**
 * Builds the model of Kafka with ZooKeeper.
 * @example explore(cluster(clusterConfig.parse({})), kafkaProperties)
 */
export const cluster = (config: ClusterConfig): Model<ClusterState> =>
  buildModel("cluster", config, () => plainModel(config))

/**
 * Builds the model of Kafka with KRaft.
 * @example kraftCluster(kraftClusterConfig.parse({ kafka: { profile: "kafka-4.0" } }))
 */
export const kraftCluster = (config: KraftClusterConfig): Model<KraftCluster> =>
  buildModel("kraft", config, () => plainKraftModel(config))

/**
 * Builds the model of a ZooKeeper ensemble and its clients. By default the ensemble is stable, and no client is connected yet.
 * @example zooKeeper(zooKeeperConfig.parse({ servers: 5 }))
 */
export const zooKeeper = (config: ZooKeeperConfig = plainZooKeeper.parse({})): Model<ZooKeeperState> =>
  buildModel("zookeeper", config, () => plainEnsemble(config))

/** Rejects keys that were added after `parse`, because the model would ignore them. */
function buildModel<S extends object>(name: string, config: unknown, build: () => Model<S>): Model<S> {
  const system = systems.find((one) => one.name === name) as System
  for (const issue of plainConfig(system.config).safeParse(config).error?.issues ?? [])
    if (issue.code === "unrecognized_keys")
      throw new QuorateError(
        "BAD_SPEC",
        `model ${name}: expected a parsed configuration, found the key ${[...issue.path, issue.keys[0]].join(".")}. Pass it to the configuration's parse`,
      )
  return withOrigin(build(), { system, config })
}

/** Sends an admin request for a topic, and returns the response and the next state. */
type Ask<Config, State> = (config: Config, state: State, topic: string, request: AdminRequest) => Answered<State>

const requestFields: Readonly<Record<AdminRequest["is"], object>> = {
  reassign: { partition: true, replicas: true },
  cancel: { partition: true },
  "elect-preferred": { partition: true },
  "elect-unclean": { partition: true },
  configure: { minInsyncReplicas: true, uncleanElection: true },
  "add-partition": { replicas: true },
  create: { assignment: true, minInsyncReplicas: true, uncleanElection: true },
  delete: {},
}

function checkingRequests<Config, State>(caller: string, ask: Ask<Config, State>): Ask<Config, State> {
  return (config, state, topic, request) => {
    const kinds = Object.keys(requestFields)
    if (!kinds.includes(request.is))
      throw new QuorateError("USAGE", `${caller}: is: expected one of ${kinds.join(", ")}, found ${request.is}`)
    return ask(config, state, topic, checkOptionNames(caller, request, { is: true, ...requestFields[request.is] }))
  }
}

/**
 * Like `askKraftCluster`, for a cluster with ZooKeeper, whose controller must be idle. A result may also have
 * `timesOut(state)`, which says for the settled cluster whether the client gets `REQUEST_TIMED_OUT` instead.
 */
export const askCluster = checkingRequests("askCluster", administer as unknown as Ask<ClusterConfig, ClusterState>)
/**
 * Sends an admin request to the KRaft model. Returns Kafka's error name as `answer`, and the `state` right after the
 * controller's decision. Only configured topics get replicas, so give a topic `exists: false` to create it later, and
 * `expandsTo` for more partitions.
 * @example askKraftCluster(config, state, "orders", { is: "cancel" }).answer // "NO_REASSIGNMENT_IN_PROGRESS"
 */
export const askKraftCluster = checkingRequests(
  "askKraftCluster",
  administerKraft as unknown as Ask<KraftClusterConfig, KraftCluster>,
)

/** Configuration of the model `cluster`. `kafka.profile` selects the release whose behaviour is the default. */
export const clusterConfig: typeof plainCluster = profiledConfig(plainCluster, plainSystems)

/** Configuration of the model `kraft`. `kafka.profile` selects the release whose behaviour is the default. */
export const kraftClusterConfig: typeof plainKraft = profiledConfig(plainKraft, plainSystems)

/** The properties of a cluster with ZooKeeper, without the ensemble's. Includes both `cluster-heals` and its parts. */
export const kafkaProperties: readonly Property<ClusterState>[] = withParentProperties(plainKafkaProperties)

/** The properties of a cluster with KRaft, and of its transactions. Includes both `cluster-heals` and its parts. */
export const kraftClusterProperties = (config: KraftClusterConfig): readonly Property<KraftCluster>[] =>
  withParentProperties<KraftCluster>([
    ...plainKraftProperties(config),
    ...transactionsOnReplicas(kraftTransactions(config), createLossJudge(config)),
  ])

/** Conditional properties of a KRaft cluster, which Kafka guarantees only with certain settings or faults. */
export const kraftClusterPropertiesOnRequest = (config: KraftClusterConfig): readonly Property<KraftCluster>[] => [
  ...createConditionalProperties(config, plainKraftModel),
  ...createLossProperties(config),
]

/** Configuration of the model `zookeeper`. `zookeeper.profile` selects the release whose behaviour is the default. */
export const zooKeeperConfig: typeof plainZooKeeper = profiledConfig(plainZooKeeper, plainSystems)

/** All built-in models, with their properties. Each `config` applies release profiles. */
export const systems: readonly System[] = plainSystems.map((system) => {
  const offered: System = {
    ...system,
    config: profiledConfig(system.config, plainSystems),
    model: (config, rules) =>
      rules === undefined ? withOrigin(system.model(config), { system: offered, config }) : system.model(config, rules),
  }
  return offered
})

/**
 * Adds your own properties, rules, state and actions to systems, as `--module` does.
 * @example readTrace("found.yaml", extendSystems(systems, { properties, rules }))
 */
export const extendSystems = <Own extends object = never>(
  base: readonly System[],
  module: { readonly properties?: readonly Property<never>[] } & ExtensionOptions<Own>,
): readonly System[] =>
  extendAll(
    base,
    checkOptionNames("extendSystems", module, { properties: true, rules: true, state: true, actions: true }),
  )
