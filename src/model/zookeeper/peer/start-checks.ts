import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft } from "../data/tree.ts"
import { epochOf } from "../data/zxid.ts"
import { lastLogged, serverOf } from "../servers.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { adoptsLaterEpoch, hasNoEpochFiles } from "./lifecycle.variants.ts"
import { peerOf } from "./peers.ts"
import { replayLog } from "./replay-log.ts"

/** Why a server refuses to start from its disk, or null if it starts (`QuorumPeer.loadDataBase`). */
export function startRefusal(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): string | null {
  const epochs = hasNoEpochFiles(behaviour) ? null : epochRefusal(draft, behaviour, id)
  if (epochs !== null) return epochs
  const server = serverOf(draft, id)
  const { orphan } = replayLog(fromDraft(server.snapshot), fromDraft(server.log), behaviour.replay)
  return orphan === null ? null : `${orphan} is created below a node that is not there`
}

/** Compares the epoch files with the last transaction. */
function epochRefusal(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): string | null {
  const server = serverOf(draft, id)
  const { acceptedOnDisk, newerSnapshot } = peerOf(draft, id)
  if ((acceptedOnDisk ?? server.acceptedEpoch) < server.currentEpoch)
    return "it is of a later epoch than it has accepted"
  if (adoptsLaterEpoch(behaviour, server)) return null
  const last = Math.max(lastLogged(server), newerSnapshot?.zxid ?? 0)
  return epochOf(last) > server.currentEpoch ? "its last transaction is of a later epoch than it is" : null
}
