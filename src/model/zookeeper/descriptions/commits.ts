import type { Happening } from "../../../engine/index.ts"
import type { Zxid } from "../data/zxid.ts"
import { includesQuorum } from "../quorums.ts"
import { holds } from "../servers.ts"
import type { ZooKeeperState } from "../state.ts"
import { formatServers, formatZxid, serverIds, type ZkStepContext } from "./format.ts"

/**
 * The transactions that were committed. The disks are named only if they are too few. The history has `zkCompacted`,
 * the newest transaction in every snapshot, and the later commits in `zkCommitted`.
 */
export function describeCommits(context: ZkStepContext): readonly Happening[] {
  const { zkCommitted, zkCompacted } = context.before.history
  return context.after.history.zkCommitted
    .filter((zxid) => zxid > zkCompacted && !zkCommitted.includes(zxid))
    .map((zxid) => ({ who: formatZxid(zxid), does: `is committed${describeMissingQuorum(context, zxid)}` }))
}

/**
 * A remark if a transaction is committed without being on a quorum of the disks, and otherwise empty. It names the
 * servers whose ACK the leader has counted although they no longer have the transaction.
 */
function describeMissingQuorum({ before, after, serverLabel }: ZkStepContext, zxid: Zxid): string {
  const holders = holdersOf(after, zxid)
  if (includesQuorum(after.servers, "majority", (id) => holders.includes(id))) return ""
  const proposal = Object.values(before.peers)
    .flatMap(({ outstanding }) => outstanding)
    .find(({ txn }) => txn.zxid === zxid)
  const stale = proposal?.acks.filter((id) => !holders.includes(id)) ?? []
  const counted = stale.length === 0 ? "" : ` with the earlier ACK of ${formatServers(stale, serverLabel)}`
  return `${counted}, although it is on ${formatDisks(after, zxid, serverLabel)}`
}

/** The servers that have a transaction on disk. */
export const holdersOf = (state: ZooKeeperState, zxid: Zxid): readonly number[] =>
  serverIds(state).filter((id) => state.servers[id] && holds(state.servers[id], zxid))

/** The few disks that hold a transaction: `the disk of server 3 only`. */
export function formatDisks(state: ZooKeeperState, zxid: Zxid, serverLabel: string): string {
  const holders = holdersOf(state, zxid)
  if (holders.length === 0) return "no disk"
  return `the disk${holders.length > 1 ? "s" : ""} of ${formatServers(holders, serverLabel)} only`
}
