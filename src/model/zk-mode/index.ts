export { type ClusterConfig, clusterConfig, noBudgets } from "./config.ts"
export { cluster } from "./model.ts"
export type { ClusterState } from "./state.ts"
