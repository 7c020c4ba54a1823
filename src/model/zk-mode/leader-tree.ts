import type { Visible } from "../../engine/model.ts"
import type { Rules } from "../rules.ts"
import { type DataTree, leaderServer } from "../zookeeper/index.ts"
import type { ClusterState } from "./state.ts"

/** The tree of ZooKeeper's leader, for reads that take no step of their own. */
export function leaderTree(state: Visible<ClusterState>, rules: Rules | undefined): DataTree | undefined {
  const leader = leaderServer(state, "majority", rules)
  return leader === null ? undefined : state.servers[leader]?.tree
}
