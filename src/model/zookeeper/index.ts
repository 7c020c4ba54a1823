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

export { type Ensemble, zooKeeperActions } from "./actions.ts"
export { authoritativeTree } from "./authoritative-tree.ts"
export { soundBehaviour, type ZooKeeperBehaviour, zooKeeperBehaviour } from "./behaviour/index.ts"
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
export type { Written } from "./client/plain-clients.ts"
export { type ZooKeeperConfig, zooKeeperConfig } from "./config.ts"
export type { Operation, Result, Success, Write } from "./data/operations.ts"
export { sharedPath } from "./data/paths.ts"
export { children, newestIn, type Planted, treeWith } from "./data/tree.ts"
export * from "./data/zxid.ts"
export { ensembleStory } from "./descriptions/index.ts"
export { servingIds } from "./ensemble.ts"
export { checkGroups } from "./groups.ts"
export * from "./initial.ts"
export { leaderServer } from "./leaders.ts"
export type { WatchEvent } from "./messages.ts"
export { zooKeeper } from "./model.ts"
export { packetActions, threadActions } from "./peer/actions/names.ts"
export { initialPeers } from "./peer/initial.ts"
export type { ReceivedVote, Vote } from "./peer/state.ts"
export { areEnough, lists } from "./quorums.ts"
export { ensembleSchedule } from "./schedule.ts"
export { holds, isServing } from "./servers.ts"
export { newestTreeOf, writeThroughLeader } from "./serving/leader-writes.ts"
export * from "./state.ts"
