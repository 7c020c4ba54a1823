import { always } from "../../src/engine/property.ts"
import { epochOf, holds, type ZkServer, type ZooKeeperState, type Zxid } from "../../src/model/zookeeper/index.ts"
import { hasOrWrites } from "./committed.ts"
import { synchronisation } from "./situations.ts"

/**
 * A serving follower is compared with the committed transactions, which include the leader's history from the start of
 * the epoch. Before it serves, it is compared with the leader itself.
 */
export const followersHaveTheirLeadersHistory = always<ZooKeeperState>({
  name: "followers-have-their-leaders-history",
  exercisedBy: synchronisation,
  says: "After a server has synchronised with its leader, it has skipped no committed transaction of the leader's history, and its log has none of an earlier epoch that this history lacks",
  cites: [
    "zookeeper.synchronisation-plan",
    "zookeeper.divergence",
    "zookeeper.log-before-snapshot",
    "zookeeper.looking-database",
    "zookeeper.epoch-promise",
  ],
  broken: (state) => {
    for (const [id, server] of Object.entries(state.servers)) {
      const isDecided = createHistoryTest(state, Number(id), server)
      if (isDecided === null) continue
      const skipped = findSkipped(state, Number(id), server)
      if (skipped !== undefined) return { what: "a transaction is missing", server: Number(id), zxid: skipped }
      for (const { zxid } of server.log)
        if (zxid > state.history.zkCompacted && epochOf(zxid) < server.currentEpoch && !isDecided(zxid))
          return { server: Number(id), zxid }
    }
    return null
  },
})

/** A committed transaction that its leader has, and that a learner lacks although it has applied later ones. */
function findSkipped(state: ZooKeeperState, id: number, server: ZkServer): Zxid | undefined {
  const leader = state.servers[state.peers[id]?.leader ?? 0]
  if (leader === undefined || server.role !== "looking") return undefined
  return state.history.zkCommitted.find(
    (zxid) => zxid < server.lastProcessed && holds(leader, zxid) && !hasOrWrites(state, id, server, zxid),
  )
}

/**
 * Returns a function that tells whether a transaction is in the history that the server has taken over, or null if it
 * has taken over none yet.
 */
function createHistoryTest({ peers, servers, history }: ZooKeeperState, id: number, server: ZkServer) {
  if (!server.up) return null
  if (server.role !== "looking") return (zxid: Zxid) => history.zkCommitted.includes(zxid)
  const peer = peers[id]
  const leader = servers[peer?.leader ?? 0]
  if (peer?.connection !== "open" || peer.synchronisation?.newLeader?.length !== 0 || leader === undefined) return null
  return (zxid: Zxid) => zxid <= leader.snapshotZxid || leader.log.some((txn) => txn.zxid === zxid)
}
