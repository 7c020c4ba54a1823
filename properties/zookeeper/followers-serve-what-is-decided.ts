import { always } from "../../src/engine/property.ts"
import { epochOf, type ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { synchronisation } from "./situations.ts"

/**
 * An observer applies the transactions received during synchronisation after it has begun to serve, so they may still
 * be in its commit queue.
 */
export const followersServeWhatIsDecided = always<ZooKeeperState>({
  name: "followers-serve-what-is-decided",
  exercisedBy: synchronisation,
  says: "A serving follower has applied everything that was committed in earlier epochs",
  cites: ["zookeeper.new-leader", "zookeeper.leader-activation", "zookeeper.synchronisation"],
  broken: ({ servers, peers, history }) => {
    for (const [id, server] of Object.entries(servers)) {
      if (!server.up || server.role !== "following") continue
      const queued = (server.observer && peers[Number(id)]?.commitQueue) || []
      const missing = history.zkCommitted.find(
        (zxid) =>
          zxid > server.lastProcessed &&
          epochOf(zxid) < server.currentEpoch &&
          !queued.some((txn) => txn.zxid === zxid),
      )
      if (missing !== undefined) return { server: Number(id), zxid: missing }
    }
    return null
  },
})
