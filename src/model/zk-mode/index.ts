/**
 * The model `cluster`: the shared broker in ZooKeeper mode, where one of the brokers is the controller.
 *
 * - `actions/`: everything that can happen, beside what brokers and clients do in both modes (`broker/actions`).
 * - `behaviour/`: the choices between current, older and wrong behaviour.
 * - `controller/`: its state, its events, and what it writes to ZooKeeper and sends to brokers.
 * - `replica/`: how a broker handles the controller's requests, and asks for another ISR.
 * - `zookeeper-client/`: how brokers register, watch nodes and handle the responses of ZooKeeper.
 */

export { type ClusterConfig, clusterConfig, noBudgets } from "./config.ts"
export type { StoredPartition, StoredTopic } from "./controller/state.ts"
export { metadataIn, metadataInZooKeeper } from "./metadata-in-zookeeper.ts"
export { cluster, clusterTransactions } from "./model.ts"
export { paths } from "./paths.ts"
export { administer } from "./requests.ts"
export type { ClusterState } from "./state.ts"
