import { invariant } from "../../support/errors.ts"
import type { ZooKeeperBehaviour } from "./behaviour/index.ts"
import { applyTxn, emptyTree } from "./data/tree.ts"
import type { Zxid } from "./data/zxid.ts"
import type { DataTree, ZkServer, ZkTxn, ZooKeeperDraft } from "./state.ts"

/** A server, to be changed by an effect. */
export function serverOf(draft: ZooKeeperDraft, id: number) {
  const server = draft.servers[id]
  invariant(server, `no server ${id}`)
  return server
}

/** A server's disk when nothing was ever written to it. */
export const emptyDisk = () => ({ acceptedEpoch: 0, currentEpoch: 0, snapshot: emptyTree(), snapshotZxid: 0, log: [] })

/** Whether a server takes part in elections. With `emptyDatabase: waits`, one that never had a leader's history does not. */
export const hasVote = ({ emptyDatabase }: Pick<ZooKeeperBehaviour, "emptyDatabase">, server: ZkServer | undefined) =>
  emptyDatabase === "votes" || (server?.currentEpoch ?? 0) > 0

/** Whether a server responds to clients. Its data may be old, and a leader may have lost its ensemble without noticing. */
export const isServing = (server: ZkServer | undefined): server is ZkServer =>
  server?.up === true && server.role !== "looking"

/** The last transaction on a server's disk. */
export const lastLogged = ({ log, snapshotZxid }: Pick<ZkServer, "log" | "snapshotZxid">): Zxid =>
  log.length === 0 ? snapshotZxid : (log[log.length - 1] as ZkTxn).zxid

/** Whether a transaction is on a server's disk. */
export const holds = ({ log, snapshotZxid }: ZkServer, zxid: Zxid): boolean =>
  zxid <= snapshotZxid || log.some((txn) => txn.zxid === zxid)

/** The tree that a server loads at its start: its snapshot with every logged transaction, committed or not. */
export const treeOnDisk = ({ snapshot, log }: Pick<ZkServer, "snapshot" | "log">): DataTree =>
  log.reduce(applyTxn, snapshot)

/** A wrong server accepts a client that has seen a later zxid than its own. */
export const acceptsClientsAhead = ({ reconnection }: ZooKeeperBehaviour): boolean => reconnection === "anyServer"
