import { expectationsOf } from "../properties/kafka/expectations.ts"
import { kafkaProperties as plainKafkaProperties } from "../properties/kafka/index.ts"
import { kraftClusterProperties as plainKraftProperties } from "../properties/kraft/index.ts"
import { systems as plainSystems } from "../properties/systems.ts"
import { transactionsOnReplicas } from "../properties/transactions/on-replicas.ts"
import type { Model } from "./engine/index.ts"
import { type Property, withWholes } from "./engine/index.ts"
import { profiledConfig } from "./formats/spec/profiled-config.ts"
import type { System } from "./formats/spec/system.ts"
import { type WithOlderFields, withOlderFields } from "./model/broker/client/older-fields.ts"
import type { AdminRequest, Answered } from "./model/broker/requests.ts"
import {
  administer as administerKraft,
  type KraftClusterConfig,
  kraftTransactions,
  type KraftCluster as PlainKraft,
  kraftClusterConfig as plainKraft,
  kraftCluster as plainKraftModel,
} from "./model/kraft/index.ts"
import {
  administer,
  type ClusterConfig,
  type ClusterState as PlainState,
  clusterConfig as plainCluster,
  cluster as plainModel,
} from "./model/zk-mode/index.ts"
import { zooKeeperConfig as plainZooKeeper } from "./model/zookeeper/index.ts"

export type ClusterState = WithOlderFields<PlainState>
export type KraftCluster = WithOlderFields<PlainKraft>

/** The model of Kafka with ZooKeeper. */
export const cluster = (config: ClusterConfig): Model<ClusterState> =>
  withOlderFields(plainModel(config), config.kafka.produceRequests)

/** The model of Kafka with KRaft. */
export const kraftCluster = (config: KraftClusterConfig): Model<KraftCluster> =>
  withOlderFields(plainKraftModel(config), config.kafka.produceRequests)

/** Sends an operator's request about a topic, and returns the answer with the next state. */
type Ask<Config, State> = (config: Config, state: State, topic: string, request: AdminRequest) => Answered<State>

export const askCluster = administer as unknown as Ask<ClusterConfig, ClusterState>
export const askKraftCluster = administerKraft as unknown as Ask<KraftClusterConfig, KraftCluster>

/** Configuration of the model `cluster`. `kafka.profile` decides the choices that are left out. */
export const clusterConfig: typeof plainCluster = profiledConfig(plainCluster, plainSystems)

/** Configuration of the model `kraft`. `kafka.profile` decides the choices that are left out. */
export const kraftClusterConfig: typeof plainKraft = profiledConfig(plainKraft, plainSystems)

/** The properties of a cluster with ZooKeeper, besides those of the ensemble. `cluster-heals` is there in parts, and as a whole. */
export const kafkaProperties: readonly Property<ClusterState>[] = withWholes(plainKafkaProperties)

/** The properties of a cluster with KRaft, and of its transactions. `cluster-heals` is there in parts, and as a whole. */
export const kraftClusterProperties = (config: KraftClusterConfig): readonly Property<KraftCluster>[] =>
  withWholes<KraftCluster>([...plainKraftProperties(config), ...transactionsOnReplicas(kraftTransactions(config))])

/** What users may expect of a KRaft cluster, and Kafka does not always give. `check` judges each where the scenario allows it to hold. */
export const kraftClusterPropertiesOnRequest = (config: KraftClusterConfig): readonly Property<KraftCluster>[] =>
  expectationsOf(config, plainKraftModel)

/** Configuration of the model `zookeeper`. `zookeeper.profile` decides the choices that are left out. */
export const zooKeeperConfig: typeof plainZooKeeper = profiledConfig(plainZooKeeper, plainSystems)

/** The systems that this installation can check, with their properties. The `config` of each applies profiles. */
export const systems: readonly System[] = plainSystems.map((system) => ({
  ...system,
  config: profiledConfig(system.config, plainSystems),
}))
