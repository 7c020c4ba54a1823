import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { applyTxn, emptyTree, fromDraft, itemsFromDraft } from "../data/tree.ts"
import { counterOf, epochOf, type Zxid, zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { DataTree, Znode, ZooKeeperDraft, ZooKeeperView } from "../state.ts"
import { peerOf } from "./peers.ts"

/** Whether a leader accepts writes: it serves and has a zxid left. */
export function canPropose({ peers }: ZooKeeperView, { behaviour }: EnsembleSetup, leader: number): boolean {
  const peer = peers[leader]
  return peer?.phase === "broadcast" && !isOutOfZxids(peer.lastProposed, behaviour)
}

/** Whether a leader has used all zxids of its epoch, so that it has to step down. */
export const isOutOfZxids = (lastProposed: Zxid, behaviour: ZooKeeperBehaviour): boolean =>
  !rollsIntoNextEpoch(behaviour) && counterOf(lastProposed) >= behaviour.zxidsPerEpoch

/** The zxid of a leader's next transaction. Only a leader that rolls into the next epoch passes the last one of its own. */
export function nextZxid(draft: ZooKeeperDraft, { behaviour }: EnsembleSetup, leader: number): Zxid {
  const { lastProposed } = peerOf(draft, leader)
  return counterOf(lastProposed) < behaviour.zxidsPerEpoch ? lastProposed + 1 : zxid(epochOf(lastProposed) + 1, 0)
}

/**
 * A leader's tree with all of its proposals, against which it checks the next request. `commitQueue` has the committed
 * transactions that it has not applied, and `outstanding` the uncommitted ones.
 */
export function newestTree({ servers, peers }: ZooKeeperView, leader: number): DataTree {
  const { commitQueue = [], outstanding = [] } = peers[leader] ?? {}
  const tree = fromDraft(servers[leader]?.tree ?? emptyTree())
  const underWay = [...itemsFromDraft(commitQueue), ...itemsFromDraft(outstanding.map(({ txn }) => txn))]
  return underWay.reduce(applyTxn, tree)
}

/**
 * The newest tree as the leader remembers it. With `multiRollback: forgetsParents` it can lack proposed changes. After
 * a failed multi, such a leader sees the `forgotten` paths only as it has applied them.
 */
export function rememberedTree(draft: ZooKeeperDraft, leader: number): DataTree {
  const newest = newestTree(draft, leader)
  const { forgotten } = peerOf(draft, leader)
  if (forgotten.length === 0) return newest
  const applied: DataTree = fromDraft(draft.servers[leader]?.tree ?? newest)
  const nodes: Record<string, Znode> = { ...newest.nodes }
  for (const path of forgotten) if (applied.nodes[path] !== undefined) nodes[path] = applied.nodes[path]
  return { ...newest, nodes }
}

/** A leader that had used all zxids of its epoch continued with those of the next epoch. */
const rollsIntoNextEpoch = ({ zxidRollover }: ZooKeeperBehaviour): boolean => zxidRollover === "goesOn"
