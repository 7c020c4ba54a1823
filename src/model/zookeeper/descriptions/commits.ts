import type { Happening } from "../../../engine/index.ts"
import type { Zxid } from "../data/zxid.ts"
import { areEnough } from "../quorums.ts"
import { holds } from "../servers.ts"
import type { ZooKeeperState } from "../state.ts"
import { type Scene, serverIds, serversText, zxidText } from "./words.ts"

/** The transactions that were committed. The disks are named only if they are too few. */
export function commits(scene: Scene): readonly Happening[] {
  const { zkCommitted, zkCompacted } = scene.before.history
  return scene.after.history.zkCommitted
    .filter((zxid) => zxid > zkCompacted && !zkCommitted.includes(zxid))
    .map((zxid) => ({ who: zxidText(zxid), does: `is committed${weaknessText(scene, zxid)}` }))
}

function weaknessText({ before, after, called }: Scene, zxid: Zxid): string {
  const holders = holdersOf(after, zxid)
  if (areEnough(after.servers, "majority", (id) => holders.includes(id))) return ""
  const proposal = Object.values(before.peers)
    .flatMap(({ outstanding }) => outstanding)
    .find(({ txn }) => txn.zxid === zxid)
  const stale = proposal?.acks.filter((id) => !holders.includes(id)) ?? []
  const counted = stale.length === 0 ? "" : ` with the earlier ACK of ${serversText(stale, called)}`
  return `${counted}, although it is on ${disksText(after, zxid, called)}`
}

const holdersOf = (state: ZooKeeperState, zxid: Zxid): readonly number[] =>
  serverIds(state).filter((id) => state.servers[id] && holds(state.servers[id], zxid))

/** The few disks that hold a transaction: `the disk of server 3 only`. */
export function disksText(state: ZooKeeperState, zxid: Zxid, called: string): string {
  const holders = holdersOf(state, zxid)
  if (holders.length === 0) return "no disk"
  return `the disk${holders.length > 1 ? "s" : ""} of ${serversText(holders, called)} only`
}
