import { alwaysNext } from "../../src/engine/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { authoritativeTree, includesQuorum, leaderServer } from "../../src/model/zookeeper/index.ts"
import { type CommittedTxn, listNewlyCommitted } from "../zookeeper/committed.ts"
import { zooKeeperOutage } from "./situations.ts"

/**
 * Without a leader that a majority follows, no node is written: no topic, no configuration, no partition state. There
 * is one exception. A transaction that a majority has on disk and has acknowledged is committed, even if those servers
 * are down when the leader learns of it. If nothing is committed, nothing changes, though servers may write new
 * snapshots.
 */
export const nothingChangesWithoutZooKeeper = alwaysNext<ClusterState>({
  name: "nothing-changes-without-zookeeper",
  exercisedBy: zooKeeperOutage,
  says: "Without a ZooKeeper majority no topic is created or deleted, and no configuration changes",
  cites: ["zookeeper.write-majority", "kafka.topic-creation", "kafka.topic-deletion", "quorum.majority"],
  broken(before, after) {
    if (before.servers === after.servers) return null
    const committed = listNewlyCommitted(before, after)
    const isHeld = ({ holders }: CommittedTxn) =>
      includesQuorum(after.servers, "majority", (id) => holders.includes(id))
    if (committed.every(isHeld)) return null
    if (leaderServer(before) !== null || leaderServer(after) !== null) return null
    const old = authoritativeTree(before).nodes
    const now = authoritativeTree(after).nodes
    if (old === now) return null
    const paths = [...new Set([...Object.keys(old), ...Object.keys(now)])].sort()
    const path = paths.find((each) => old[each]?.mzxid !== now[each]?.mzxid)
    return path === undefined ? null : { path, before: old[path]?.data ?? null, after: now[path]?.data ?? null }
  },
})
