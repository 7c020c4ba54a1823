import { atomicLevel } from "./atomic/level.ts"
import type { Zxid } from "./data/zxid.ts"
import type { EnsembleSetup } from "./ensemble.ts"
import { peerLevel } from "./peer/level.ts"
import type { DataTree, ZkTxn, ZooKeeperDraft, ZooKeeperView } from "./state.ts"

/**
 * The operations that depend on how much detail the model has (`grain`). Actions that exist at every level call them
 * through `levelOf`: a server without an entry in `peers` is at the atomic level.
 */
export interface DetailLevel {
  /** Whether a leader accepts writes and has a zxid left. */
  canWrite(state: ZooKeeperView, ensemble: EnsembleSetup, leader: number): boolean
  /** The tree that a leader checks its next request against. */
  newestTree(state: ZooKeeperView, leader: number): DataTree
  nextZxid(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): Zxid
  write(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number, txn: ZkTxn): void
  /** The process dies. Only what is on disk survives. */
  crash(draft: ZooKeeperDraft, id: number): void
  /** The process starts from its disk. */
  start(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void
}

export const levelOf = ({ peers }: Pick<ZooKeeperView, "peers">, id: number): DetailLevel =>
  peers[id] === undefined ? atomicLevel : peerLevel
