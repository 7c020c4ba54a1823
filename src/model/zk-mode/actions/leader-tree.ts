import type { Visible } from "../../../engine/model.ts"
import { leaderServer, type Tree } from "../../zookeeper/index.ts"
import type { ClusterState } from "../state.ts"

/** The tree of ZooKeeper's leader, for reads that take no step of their own. */
export function leaderTree(state: Visible<ClusterState>): Tree | undefined {
  const leader = leaderServer(state)
  return leader === null ? undefined : state.servers[leader]?.tree
}
