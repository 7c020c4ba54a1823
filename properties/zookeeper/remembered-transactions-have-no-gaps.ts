import { always } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { findTxn } from "./find-txn.ts"
import { cachedTransaction } from "./situations.ts"

/** A leader sends these transactions to learners that are slightly behind, and assumes that none is missing. */
export const rememberedTransactionsHaveNoGaps = always<ZooKeeperState>({
  name: "remembered-transactions-have-no-gaps",
  exercisedBy: cachedTransaction,
  says: "The committed transactions that a server caches for synchronisation have no gaps",
  cites: ["zookeeper.synchronised-transactions", "zookeeper.synchronisation-plan"],
  broken: ({ servers, peers, history }) => {
    for (const [id, { committedLog }] of Object.entries(peers)) {
      const server = servers[Number(id)]
      const first = committedLog[0]?.zxid
      if (!server?.up || server.role === "looking" || first === undefined) continue
      const gap = history.zkCommitted.find(
        (zxid) => zxid > first && zxid <= server.lastProcessed && findTxn(committedLog, zxid) === undefined,
      )
      if (gap !== undefined) return { server: Number(id), zxid: gap }
    }
    return null
  },
})
