import { holds, type ZkServer, type ZooKeeperState, type Zxid } from "../../src/model/zookeeper/index.ts"
import { findTxn } from "./find-txn.ts"

/** A transaction that a step has committed, and the servers that have it on disk after the step. */
export interface CommittedTxn {
  readonly zxid: Zxid
  readonly holders: readonly number[]
}

export function listNewlyCommitted(before: ZooKeeperState, after: ZooKeeperState): readonly CommittedTxn[] {
  if (before.history.zkCommitted === after.history.zkCommitted) return []
  return after.history.zkCommitted
    .filter((zxid) => !before.history.zkCommitted.includes(zxid))
    .map((zxid) => ({ zxid, holders: holdersOf(after, zxid) }))
}

const holdersOf = ({ servers }: ZooKeeperState, zxid: Zxid): readonly number[] =>
  Object.entries(servers).flatMap(([id, server]) => (holds(server, zxid) ? [Number(id)] : []))

/** Whether a step has changed nothing that properties about committed transactions read. */
export const leavesCommitsUnchanged = (before: ZooKeeperState, after: ZooKeeperState): boolean =>
  before.servers === after.servers && before.history.zkCommitted === after.history.zkCommitted

/**
 * Whether a server has a transaction on disk, or its log thread is about to write it. In the second case the server may
 * have applied it already.
 */
export const hasOrWrites = ({ peers }: ZooKeeperState, id: number, server: ZkServer, zxid: Zxid): boolean =>
  zxid <= server.snapshotZxid || (findTxn(server.log, zxid) ?? findTxn(peers[id]?.logQueue ?? [], zxid)) !== undefined

/** Whether lost disks or differing lists of members have cost the ensemble a committed write, an epoch or its single quorum. */
export const hasForked = ({ history }: ZooKeeperState): boolean => history.zkFaults?.hasForked === true
