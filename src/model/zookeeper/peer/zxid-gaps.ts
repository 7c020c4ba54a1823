// The checks with which a server notices that a transaction is missing (rule zookeeper.zxid-gaps). They cannot see one before the
// first transaction that they get, or at the end of an epoch.

import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { epochOf, type Zxid } from "../data/zxid.ts"
import type { ZkTxn } from "../state.ts"

export const refusesGaps = ({ zxidGaps, grain }: ZooKeeperBehaviour): boolean =>
  zxidGaps === "refused" && grain === "server"

/**
 * Whether a server refuses a transaction that comes after another one. It must have the next zxid, or be from a later
 * epoch.
 */
export const isRefusedAfter = (behaviour: ZooKeeperBehaviour, previous: Zxid | undefined, next: Zxid): boolean =>
  previous !== undefined && next !== previous + 1 && epochOf(next) <= epochOf(previous) && refusesGaps(behaviour)

/** Whether a committed log refuses a transaction. It ignores one that it has (`ZKDatabase.addCommittedProposal`). */
export function isRefusedByCommittedLog(
  behaviour: ZooKeeperBehaviour,
  committedLog: readonly Pick<ZkTxn, "zxid">[],
  next: Zxid,
): boolean {
  const last = committedLog.at(-1)?.zxid
  return next > (last ?? 0) && isRefusedAfter(behaviour, last, next)
}

/** Whether a server refuses to load these transactions from its log. */
export const hasRefusedGap = (behaviour: ZooKeeperBehaviour, log: readonly ZkTxn[]): boolean =>
  log.some(({ zxid }, index) => isRefusedAfter(behaviour, log[index - 1]?.zxid, zxid))
