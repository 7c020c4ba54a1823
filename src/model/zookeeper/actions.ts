import type { Action } from "../../engine/model.ts"
import { electLeader, followerJoins, followerLeaves, leaderStepsDown } from "./atomic/election.ts"
import { applyCommitted, serveRequest } from "./atomic/requests.ts"
import { crashActions } from "./crashes.ts"
import type { EnsembleSetup } from "./ensemble.ts"
import { peerActions } from "./peer/actions/index.ts"
import { sessionActions } from "./serving/session-expiry.ts"
import type { ZooKeeperState } from "./state.ts"

export type { EnsembleSetup } from "./ensemble.ts"

/** Everything that can happen in an ensemble. A larger model whose state contains an ensemble can use these actions too. */
export const zooKeeperActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] =>
  ensemble.behaviour.grain === "atomic" ? atomicActions(ensemble) : peerActions(ensemble)

const atomicActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  electLeader(ensemble),
  followerJoins(ensemble),
  followerLeaves(ensemble),
  leaderStepsDown(ensemble),
  serveRequest(ensemble),
  applyCommitted(ensemble),
  ...sessionActions(ensemble),
  ...crashActions(ensemble),
]
