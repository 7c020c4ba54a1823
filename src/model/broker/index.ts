/**
 * Brokers, their controller and their clients, in a cluster with ZooKeeper.
 *
 * - `actions/`: everything that can happen, grouped by who acts. Their effects call the functions of the other folders.
 * - `behaviour/`: the choices between current, older and wrong behaviour.
 * - `client/`, `controller/`, `replica/`: the state of each, and the functions that change it.
 * - `decisions/`: pure functions over plain data, such as elections and truncation points.
 * - `zookeeper-client/`: how brokers register, watch nodes and handle the responses of ZooKeeper.
 * - `story/`: how a trace is told.
 * - `published/`: the published specifications of replication, as models of their own.
 *
 * The protocols between clients, leaders and followers need only `DataPlane`, and not ZooKeeper. They change a stored ISR
 * through `StoredIsr`.
 */

export { kafkaActions } from "../zk-mode/actions/index.ts"
export type { StoredPartition, StoredTopic } from "../zk-mode/controller/state.ts"
export { metadataIn, metadataInZooKeeper } from "../zk-mode/metadata-in-zookeeper.ts"
export { isrInZooKeeper } from "../zk-mode/replica/change-isr.ts"
export { freshBroker, startBroker } from "./actions/brokers/lifecycle.ts"
export { shutdownOrder, withShutdownOrder } from "./actions/brokers/shutdown-order.ts"
export { type Kafka, kafkaConfig, kafkaFrom } from "./config.ts"
export * from "./decisions/high-watermark.ts"
export * from "./decisions/leader-election.ts"
export * from "./decisions/leader-epochs.ts"
export * from "./decisions/reassignment.ts"
export * from "./decisions/replica-assignment.ts"
export {
  assignmentFunction,
  coldDataPlane,
  coldKafka,
  dataPlaneComponents,
  initialTopics,
  kafkaComponents,
  kafkaNodes,
  newClient,
  noKafkaHistory,
} from "./initial.ts"
export * from "./names.ts"
export { promptBetweenBrokersAndClients } from "./prompt-groups.ts"
export type { StoredIsr } from "./replica/stored-isr.ts"
export { startState, withExpiredMetadata } from "./start-states.ts"
export type * from "./state.ts"
export type * from "./stored-metadata.ts"
export { kafkaStory } from "./story/index.ts"
export { mistakesInTopics } from "./topics-config.ts"
