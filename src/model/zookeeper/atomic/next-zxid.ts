import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { counterOf, epochOf, type Zxid, zxid } from "../data/zxid.ts"
import { lastLogged } from "../servers.ts"
import type { ZkServer } from "../state.ts"

/** The zxid of a leader's next transaction. */
export function nextZxid(leader: ZkServer): Zxid {
  const last = lastLogged(leader)
  return epochOf(last) === leader.currentEpoch ? last + 1 : zxid(leader.currentEpoch, 1)
}

/** Whether a leader has used all zxids of its epoch, so that it has to step down. */
export function isOutOfZxids(leader: ZkServer, { zxidsPerEpoch }: ZooKeeperBehaviour): boolean {
  const last = lastLogged(leader)
  return epochOf(last) === leader.currentEpoch && counterOf(last) >= zxidsPerEpoch
}
