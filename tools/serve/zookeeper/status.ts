// Reads a served ensemble directly, without a client: its servers, its sessions and its znodes.

import { contentOf } from "../../../src/model/zookeeper/served/nodes.ts"
import type { ZkServer } from "../../../src/model/zookeeper/state.ts"
import { groupBy } from "../../../src/support/collections.ts"
import type { EnsembleHost } from "./ensemble.ts"
import type { EnsembleStatus, SessionStatus, StoredNode } from "./types.ts"
import { formatZxid } from "./zxids.ts"

const roles = { leading: "leader", following: "follower", looking: "looking" } as const

export const roleOf = ({ up, role }: ZkServer): EnsembleStatus["servers"][number] => (up ? roles[role] : "down")

export function ensembleStatus({ driver, sessions, active }: EnsembleHost): Omit<EnsembleStatus, "triggers"> {
  const { nodes } = driver.tree
  const owned = groupBy(Object.keys(nodes), (path) => nodes[path]?.ephemeralOwner)
  const leases = [...sessions.leases.values()].map(({ id, timeout, owner }): [string, SessionStatus] => [
    formatZxid(id),
    {
      timeoutMs: timeout,
      listener: owner.listener,
      server: driver.connectionOf(owner) ? owner.server : null,
      ephemerals: owned.get(id) ?? [],
    },
  ])
  return {
    servers: Object.fromEntries(driver.ids.map((id) => [id, roleOf(driver.server(id))])),
    sessions: Object.fromEntries(leases),
    faults: active.commands,
  }
}

export const storedNodes = ({ driver }: EnsembleHost): Record<string, StoredNode> =>
  Object.fromEntries(
    Object.entries(driver.tree.nodes).map(([path, node]) => {
      const { bytes } = contentOf(node)
      const owner = node.ephemeralOwner === null ? null : formatZxid(node.ephemeralOwner)
      return [path, { data: bytes && Buffer.from(bytes).toString(), version: node.version, owner }]
    }),
  )
