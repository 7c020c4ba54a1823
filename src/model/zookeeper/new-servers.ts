import { emptyTree } from "./data/tree.ts"
import { freshPeer } from "./peer/initial.ts"
import { emptyDisk } from "./servers.ts"
import type { ZooKeeperState } from "./state.ts"

/** The memory of a server whose process does not run. */
export const stoppedServer = () =>
  ({ up: false, role: "looking", leader: null, tree: emptyTree(), lastProcessed: 0 }) as const

/** An ensemble that has just been given more voters: no server has started yet, and the last `count` of `size` voters have empty disks. */
export function withNewServers(state: ZooKeeperState, size: number, count: number): ZooKeeperState {
  if (count === 0) return state
  const isNew = (id: string): boolean => Number(id) > size - count && Number(id) <= size
  const servers = Object.entries(state.servers).map(
    ([id, server]) => [id, { ...server, ...(isNew(id) ? emptyDisk() : {}), ...stoppedServer() }] as const,
  )
  const peers = Object.entries(state.peers).map(
    ([id, { olderLog }]) => [id, isNew(id) ? freshPeer : { ...freshPeer, olderLog }] as const,
  )
  return { ...state, servers: Object.fromEntries(servers), peers: Object.fromEntries(peers) }
}
