/**
 * ZooKeeper, at several levels of detail.
 *
 * - `atomic/`: an election or a write is one step (`grain: atomic`).
 * - `peer/`: servers exchange messages, and have threads and disks (`grain: zab` and `grain: server`).
 * - `served/`: what only real clients need, when an ensemble is served.
 * - `behaviour/`: the choices of a configuration, with what each value does.
 * - `data/`: the tree of nodes, zxids, operations, and how a leader turns an operation into a transaction.
 * - `serving/`: what a server does for its clients at every level: reads, watches, sessions.
 * - `client/`: the client library and the plain clients of the model `zookeeper`.
 * - `descriptions/`: how the timeline of a trace describes steps and states.
 * - Files in this folder: the state, quorums, leaders, crashes and the model itself, for every level.
 */

export { type EnsembleSetup, zooKeeperActions } from "./actions.ts"
export { authoritativeTree } from "./authoritative-tree.ts"
export { defaultZooKeeperBehaviour, type ZooKeeperBehaviour, zooKeeperBehaviour } from "./behaviour/index.ts"
export { canRequest, hasIncoming, receive, request } from "./client/client.ts"
export {
  breakConnection,
  canConnect,
  connect,
  disconnect,
  forgetSession,
  freshClient,
  mustDisconnect,
  startClient,
  stopClient,
} from "./client/connection.ts"
export type { ClientWriteData } from "./client/plain-clients.ts"
export { type ZooKeeperConfig, zooKeeperConfig } from "./config.ts"
export type { ZkOperation, ZkResult, ZkSuccess, ZkWrite } from "./data/operations.ts"
export { sharedPath } from "./data/paths.ts"
export { buildTree, findLastZxid, type InitialZnode, listChildren } from "./data/tree.ts"
export * from "./data/zxid.ts"
export { createEnsembleTimeline } from "./descriptions/index.ts"
export { servingIds } from "./ensemble.ts"
export { checkGroups } from "./groups.ts"
export * from "./initial.ts"
export { leaderServer } from "./leaders.ts"
export type { ZkWatchEvent } from "./messages.ts"
export { zooKeeper } from "./model.ts"
export { packetActions, threadActions } from "./peer/actions/names.ts"
export { initialPeers } from "./peer/initial.ts"
export type { ReceivedVote, Vote } from "./peer/state.ts"
export { includesQuorum, listsMember } from "./quorums.ts"
export { ensembleSchedule } from "./schedule.ts"
export { holds, isServing } from "./servers.ts"
export { newestTreeOf, writeThroughLeader } from "./serving/leader-writes.ts"
export * from "./state.ts"
