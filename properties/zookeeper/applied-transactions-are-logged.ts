import { always } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { hasOrWrites } from "./committed.ts"
import { appliedTransaction } from "./situations.ts"

/**
 * Without this, a restart could undo what clients have read, and the server would vote with an older zxid than it had.
 */
export const appliedTransactionsAreLogged = always<ZooKeeperState>({
  name: "applied-transactions-are-logged",
  exercisedBy: appliedTransaction,
  says: "Every transaction that a server has applied while serving is on its disk or about to be written",
  cites: ["zookeeper.new-leader", "zookeeper.durable-before-ack", "zookeeper.incomplete-snapshot", "zookeeper.restart"],
  broken: (state) => {
    for (const [id, server] of Object.entries(state.servers)) {
      if (!server.up || server.role === "looking") continue
      const missing = state.history.zkCommitted.find(
        (zxid) => zxid <= server.lastProcessed && !hasOrWrites(state, Number(id), server, zxid),
      )
      if (missing !== undefined) return { server: Number(id), zxid: missing }
    }
    return null
  },
})
