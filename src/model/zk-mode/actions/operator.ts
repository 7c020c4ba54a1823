import { type Action, action } from "../../../engine/model.ts"
import { type EnsembleSetup, leaderServer, writeThroughLeader } from "../../zookeeper/index.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

/** An operator deletes /controller directly in ZooKeeper, so that another controller is elected. */
export const deleteControllerNode = (ensemble: EnsembleSetup): Action<ClusterState> =>
  action<ClusterState, Record<string, never>>("DeleteControllerNode", {
    kind: "fault",
    spends: "controllerMoves",
    cites: ["kafka.controller-election"],
    choices: [{}],
    guard: (state) => {
      const leader = leaderServer(state, "majority", ensemble.replacedRules)
      return leader !== null && state.servers[leader]?.tree.nodes[paths.controller] !== undefined
    },
    effect: (draft) => writeThroughLeader(draft, ensemble, null, { op: "delete", path: paths.controller, version: -1 }),
  })
