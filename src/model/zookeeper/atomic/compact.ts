import { castDraft } from "immer"
import { sameData } from "../../../engine/data.ts"
import { applyTxn, fromDraft } from "../data/tree.ts"
import { serverOf } from "../servers.ts"
import type { ZkTxn, ZooKeeperDraft } from "../state.ts"

/**
 * Moves transactions that every server has from the logs into the snapshots, which leaves fewer states to search. This changes
 * nothing that happens later. Such a transaction is committed, and no leader can lack it, so it is never truncated or copied
 * again. A lost disk is no exception, because it loses the snapshot too. Each serving server has applied it, so it is never
 * applied again. With `flush: afterAck` it is coarse: a transaction that all servers have applied counts as written to disk.
 */
export function compact(draft: ZooKeeperDraft): void {
  for (let txn = findCommonTxn(draft); txn !== null; txn = findCommonTxn(draft)) {
    const { zxid } = txn
    for (let id = 1; draft.servers[id] !== undefined; id += 1) {
      const server = serverOf(draft, id)
      // If this is the only transaction in the log, the tree in memory is already the new snapshot.
      const isAll = server.up && server.log.length === 1
      server.snapshot = castDraft(isAll ? fromDraft(server.tree) : applyTxn(fromDraft(server.snapshot), txn))
      server.snapshotZxid = zxid
      server.log = castDraft(fromDraft(server.log).slice(1))
    }
    // The properties need single zxids only above `zkCompacted`, the newest transaction that is in every snapshot.
    draft.history.zkCommitted = draft.history.zkCommitted.filter((committed) => committed > zxid)
    draft.history.zkCompacted = Math.max(draft.history.zkCompacted, zxid)
  }
}

/** The first transaction of every log, if all logs start with the same one and every serving server has applied it. */
function findCommonTxn(draft: ZooKeeperDraft): ZkTxn | null {
  let first: ZkTxn | null = null
  let snapshotZxid = -1
  for (let id = 1; draft.servers[id] !== undefined; id += 1) {
    const server = serverOf(draft, id)
    const txn: ZkTxn | undefined = fromDraft(server.log)[0]
    if (!txn || (server.up && server.role !== "looking" && server.lastProcessed < txn.zxid)) return null
    if (first === null) {
      first = txn
      snapshotZxid = server.snapshotZxid
    } else if (server.snapshotZxid !== snapshotZxid || !sameData(first, txn)) return null
  }
  return first
}
