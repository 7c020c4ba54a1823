import { sameData } from "../../src/engine/data.ts"
import { always, type Where } from "../../src/engine/property.ts"
import { isServing, type ZkServer, type ZkTxn, type ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { findTxn } from "./find-txn.ts"
import { appliedTransaction } from "./situations.ts"

/**
 * Two servers may be at different positions of the same history, but never have different histories. This includes
 * atomicity: a server with only a part of a transaction, such as a multi, has another tree than the others
 * (ZOOKEEPER-3127). The tree of a server in the middle of a transaction is left out, because nobody can read it then.
 */
export const serversAgree = always<ZooKeeperState>({
  name: "servers-agree",
  exercisedBy: appliedTransaction,
  says: "All serving servers apply the same transactions in the same order, though some may be behind",
  cites: [
    "zookeeper.commit-order",
    "zookeeper.apply",
    "zookeeper.transaction-content",
    "zookeeper.zxid",
    "zookeeper.grains",
  ],
  broken: ({ servers, peers }) => {
    const serving = Object.entries(servers).filter(([, server]) => isServing(server))
    const queueOf = (id: string): readonly ZkTxn[] => peers[Number(id)]?.logQueue ?? []
    const isReadable = (id: string): boolean => (peers[Number(id)]?.partsApplied ?? 0) === 0
    for (const [a, server] of serving)
      for (const [b, other] of serving) {
        if (a === b) continue
        const where =
          compareLogs(server, other, queueOf(b)) ??
          (a < b && isReadable(a) && isReadable(b) ? compareTrees(server, other) : null)
        if (where !== null) return { ...where, servers: [Number(a), Number(b)] }
      }
    return null
  },
})

/** Transactions in the queue of the log thread count as logged, because the server may have applied them already. */
function compareLogs(a: ZkServer, b: ZkServer, aboutToLog: readonly ZkTxn[]): Where | null {
  for (const txn of a.log) {
    const other = findTxn(b.log, txn.zxid) ?? findTxn(aboutToLog, txn.zxid)
    if (other !== undefined && !sameData(txn, other)) return { what: "one zxid, two transactions", zxid: txn.zxid }
    const isApplied = txn.zxid <= a.lastProcessed && txn.zxid <= b.lastProcessed
    if (other === undefined && isApplied && txn.zxid > b.snapshotZxid)
      return { what: "a transaction is missing", zxid: txn.zxid }
  }
  return null
}

const compareTrees = (a: ZkServer, b: ZkServer): Where | null =>
  a.lastProcessed === b.lastProcessed && !sameData(a.tree, b.tree)
    ? { what: "one zxid, two trees", zxid: a.lastProcessed }
    : null
