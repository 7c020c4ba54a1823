import { emptyTree, prepareCreate } from "../../../src/model/zookeeper/data/tree.ts"
import type { StrictModel } from "../core/feature.ts"
import { ephemeral, sequential } from "./features/kinds.ts"
import { multi } from "./features/multi.ts"
import { create2, nodes, stat } from "./features/nodes.ts"
import { sessions } from "./features/sessions.ts"
import { persistentWatches, resumedWatches, watches } from "./features/watches.ts"
import { ask } from "./operations.ts"
import { nodeRules } from "./rules/nodes.ts"
import type { StrictZooKeeperState, ZooKeeperCapabilities } from "./state.ts"
import { expectRisingZxid, zxidIn } from "./writes.ts"

/** A healthy ZooKeeper, as three clients see it that take turns. Each run has a node of its own as its root. */
export const zooKeeperModel: StrictModel<StrictZooKeeperState, ZooKeeperCapabilities> = {
  title: "ZooKeeper",
  features: [nodes, stat, create2, multi, ephemeral, sequential, watches, persistentWatches, sessions, resumedWatches],
  *begin(offer) {
    const state: StrictZooKeeperState = {
      offer,
      log: [],
      sessions: new Map(),
      numbers: new Map(),
      sessionCount: 0,
      valueCount: 0,
      isLost: false,
    }
    const expect = [[nodeRules["valid-writes-succeed"], {}], expectRisingZxid(state)] as const
    const response = yield* ask("createRoot", {}, { says: "create the root of the run", expect, writes: true })
    // The first tree has only the root, with empty data and no ephemeral owner. It was created at moment 0.
    const tree = { nodes: prepareCreate(emptyTree(), "/", "", null, 0), sessions: {} }
    state.log.push({ tree, changes: [], zxid: zxidIn(state, response) })
    return state
  },
}
