/**
 * Brokers and their clients in a cluster without ZooKeeper. The controllers keep the metadata in a log, which brokers follow.
 *
 * - `actions/`: everything that can happen, beside what brokers and clients do in any cluster (`broker/actions`).
 * - `brokers/`: how a broker follows the metadata log, and asks for another ISR.
 * - `controller/`: pure functions that compute the next version of the metadata.
 * - `quorum/`: how the controllers elect a leader and replicate the metadata log.
 */

export { type KraftClusterConfig, kraftClusterConfig, noKraftBudgets } from "./config.ts"
export { metadataInLog } from "./metadata-in-log.ts"
export { committedVersion } from "./metadata-log.ts"
export { kraftCluster, kraftTransactions } from "./model.ts"
export { administer } from "./requests.ts"
export type { KraftCluster, MetadataImage } from "./state.ts"
