import type { Action } from "../../../../engine/model.ts"
import { crashActions } from "../../crashes.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import { sessionActions } from "../../serving/session-expiry.ts"
import type { ZooKeeperState } from "../../state.ts"
import { usesNotifications } from "../notifications.ts"
import { broadcastActions } from "./broadcast.ts"
import { clientActions } from "./clients.ts"
import { discoveryActions } from "./discovery.ts"
import { diskActions } from "./disk.ts"
import { electionActions } from "./election.ts"
import { leavingActions } from "./leaving.ts"
import { oracleActions } from "./oracle.ts"
import { synchronisationActions } from "./synchronisation.ts"

/** The actions of an ensemble with `grain: zab` or `grain: server`. */
export const peerActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  ...(usesNotifications(ensemble) ? electionActions(ensemble) : oracleActions(ensemble)),
  ...(ensemble.behaviour.election === "oracleWithEpoch" ? [] : discoveryActions(ensemble)),
  ...synchronisationActions(ensemble),
  ...broadcastActions(ensemble),
  ...clientActions(ensemble),
  ...sessionActions(ensemble),
  ...leavingActions(ensemble),
  ...crashActions(ensemble),
  ...diskActions(ensemble),
]
