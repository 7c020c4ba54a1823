import { emptyChannels } from "../network/channels.ts"
import { linkName, type ProcessName } from "../network/state.ts"
import type { ZooKeeperBehaviour } from "./behaviour/index.ts"
import { findLastZxid } from "./data/tree.ts"
import { firstLeader, readVoterWeights } from "./groups.ts"
import type { ZkMessage } from "./messages.ts"
import { type DataTree, serverProcess, type ZkServer, type ZooKeeperHistory } from "./state.ts"

/**
 * The servers of an ensemble at rest. The voter with the largest number that can be elected leads in epoch 1, and every
 * server has the tree as a snapshot.
 */
export function initialServers(count: number, tree: DataTree, behaviour: ZooKeeperBehaviour): Record<number, ZkServer> {
  const { observers } = behaviour
  const leader = firstLeader(behaviour, count)
  const voterWeights = readVoterWeights(behaviour)
  const servers: Record<number, ZkServer> = {}
  for (let id = 1; id <= count + observers; id += 1) {
    servers[id] = {
      ...(id > count && { observer: true }),
      ...(voterWeights?.[id] && { seat: voterWeights[id] }),
      up: true,
      role: id === leader ? "leading" : "following",
      leader: id === leader ? null : leader,
      acceptedEpoch: 1,
      currentEpoch: 1,
      snapshot: tree,
      snapshotZxid: findLastZxid(tree),
      log: [],
      tree,
      lastProcessed: findLastZxid(tree),
      connections: {},
    }
  }
  return servers
}

/** Empty channels between every client and every server, both ways. */
export const zooKeeperChannels = (clients: readonly ProcessName[], servers: number) =>
  emptyChannels<ZkMessage>(
    clients.flatMap((client) =>
      Array.from({ length: servers }, (_, i) => serverProcess(i + 1)).flatMap((server) => [
        linkName(client, server),
        linkName(server, client),
      ]),
    ),
  )

/** The history, for properties, of an ensemble that starts with this tree. */
export const initialHistory = (tree: DataTree, count: number, behaviour: ZooKeeperBehaviour): ZooKeeperHistory => ({
  zkCommitted: [],
  zkCompacted: findLastZxid(tree),
  watchFaults: [],
  quorum: {
    leaders: { 1: [firstLeader(behaviour, count)] },
    before: {},
    illegal: [],
    refusals: [],
    collisions: [],
    syncs: {},
    staleSyncs: [],
  },
})
