/**
 * The state of a served ensemble, which real ZooKeeper clients connect to. It is the state of the searched model, but
 * clients are added and removed as they connect, and snapshots keep the logs short.
 */
import { castDraft } from "immer"
import { linkName, type ProcessName } from "../../network/state.ts"
import { freshClient } from "../client/connection.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { initialHistory, initialServers } from "../initial.ts"
import { leaderFor } from "../leaders.ts"
import { initialPeers } from "../peer/initial.ts"
import { lastLogged, serverOf } from "../servers.ts"
import { forgetClientConnection } from "../serving/close-connection.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperState } from "../state.ts"
import { firstTree } from "./nodes.ts"
import { ServedTree } from "./tree.ts"

/**
 * The state of an ensemble whose clients come and go. Nothing searches it, so effects change it in place. The first tree has no
 * transactions, so the last zxid of the peers is 0.
 */
export function createServedState({ servers, behaviour }: EnsembleSetup): ZooKeeperDraft {
  const tree = firstTree()
  return castDraft<ZooKeeperState>({
    servers: initialServers(servers, tree, behaviour),
    zkClients: {},
    links: {},
    zkChannels: {},
    ...initialPeers(behaviour, servers, 0),
    budgets: {},
    history: initialHistory(tree, servers, behaviour),
  })
}

/** One connection of a real client, which is a client of its own to the model. */
export interface ServedZkClient {
  readonly name: ProcessName
  readonly server: number
}

export const channelTo = ({ name, server }: ServedZkClient): string => linkName(serverProcess(server), name)

export function addServedClient(state: ZooKeeperDraft, client: ServedZkClient): void {
  state.zkClients[client.name] = castDraft(freshClient)
  state.zkChannels[channelTo(client)] = []
}

export function removeServedClient(state: ZooKeeperDraft, client: ServedZkClient): void {
  forgetClientConnection(state, client.server, client.name)
  delete state.zkClients[client.name]
  delete state.zkChannels[channelTo(client)]
}

/**
 * A leader and its followers, which have applied all that they logged, take a snapshot. So no log grows while a server is down.
 * Returns their tree. If another server still has it, they continue with a copy, so that their writes do not reach that server.
 */
export function takeSnapshots(state: ZooKeeperDraft, leaderId: number): ServedTree {
  const leader = serverOf(state, leaderId)
  const snapshotZxid = lastLogged(leader)
  const servers = Object.entries(state.servers)
  const isShared = servers.some(
    ([id, { snapshot }]) => snapshot === leader.tree && leaderFor(state, Number(id)) !== leaderId,
  )
  const tree = leader.tree instanceof ServedTree && !isShared ? leader.tree : new ServedTree(leader.tree)
  for (const [id, server] of servers)
    if (leaderFor(state, Number(id)) === leaderId)
      Object.assign(server, { tree, snapshot: tree, snapshotZxid, log: [] })
  // Only the last commit stays in the history, which would otherwise grow with every write.
  state.history.zkCommitted = state.history.zkCommitted.slice(-1)
  return tree
}
