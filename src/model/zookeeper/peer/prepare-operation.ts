import { castDraft } from "immer"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import type { ZkOperation, ZkWrite } from "../data/operations.ts"
import { type PreparedZkTxn, prepare } from "../data/prepare.ts"
import { applyTxn, parentOf } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { DataTree, SessionId, ZkTxn, ZnodePath, ZooKeeperDraft } from "../state.ts"
import { propose } from "./broadcast.ts"
import { newestTree, nextZxid, rememberedTree } from "./next-proposal.ts"
import { peerOf } from "./peers.ts"

/** A leader checks an operation against its newest tree, and proposes a transaction. If it fails, that one changes nothing. */
export function proposeOperation(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  operation: ZkOperation,
): void {
  const { txn } = prepareOperation(draft, ensemble, leader, rememberedTree(draft, leader), null, operation)
  propose(draft, ensemble, leader, txn ?? { zxid: nextZxid(draft, ensemble, leader), changes: {}, session: null })
}

/**
 * The transaction and the result of an operation, checked against `tree`. The transaction is null if nothing changes. A
 * multi also gets `parts`, the changes of each of its operations, because older servers apply and replay them one by
 * one.
 */
export function prepareOperation(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  tree: DataTree,
  session: SessionId | null,
  operation: ZkOperation,
): PreparedZkTxn {
  const zxid = nextZxid(draft, ensemble, leader)
  const prepared = prepare(tree, session, operation, zxid, ensemble.behaviour)
  recordCollision(draft, operation, prepared)
  if (prepared.txn === null) {
    if (operation.op === "multi" && forgetsParents(ensemble.behaviour))
      forgetParents(draft, leader, operation.operations)
    return prepared
  }
  const txn = withRememberedCounters(draft, leader, prepared.txn)
  const parts = operation.op === "multi" ? splitMulti(tree, operation.operations, zxid, ensemble) : undefined
  return { ...prepared, txn: parts === undefined ? txn : { ...txn, parts } }
}

/**
 * A leader that has forgotten proposed changes to some paths learns them again from a transaction that changes these
 * paths.
 */
function withRememberedCounters(draft: ZooKeeperDraft, leader: number, txn: ZkTxn): ZkTxn {
  const peer = peerOf(draft, leader)
  if (peer.forgotten.length === 0) return txn
  peer.forgotten = peer.forgotten.filter((path) => txn.changes[path] === undefined)
  return withoutFallingCounters(newestTree(draft, leader), txn)
}

/** The changes of each operation in a multi. Each operation sees the changes before it. */
function splitMulti(
  tree: DataTree,
  operations: readonly ZkWrite[],
  zxid: Zxid,
  { behaviour }: EnsembleSetup,
): ZkTxn["changes"][] {
  let now = tree
  return operations.flatMap((operation) => {
    const { txn } = prepare(now, null, operation, zxid, behaviour)
    if (txn === null) return []
    now = applyTxn(now, txn)
    return [txn.changes]
  })
}

/**
 * With `multiRollback: forgetsParents`, a failed multi also removes the pending changes that earlier requests made to
 * its parents.
 */
function forgetParents(draft: ZooKeeperDraft, leader: number, operations: readonly ZkWrite[]): void {
  const peer = peerOf(draft, leader)
  const parents = operations.map(({ path }) => parentOf(path))
  peer.forgotten = castDraft([...new Set([...peer.forgotten, ...parents])].sort())
}

/** Records for properties that a sequential name, which must be new, already existed. */
function recordCollision(draft: ZooKeeperDraft, operation: ZkOperation, { result }: PreparedZkTxn): void {
  if (result.ok || result.error !== "NodeExists") return
  const failed = operation.op === "multi" ? operation.operations[result.index ?? 0] : operation
  const { collisions } = draft.history.quorum
  if (failed?.op !== "create" || !failed.sequential || result.path === undefined) return
  if (!collisions.includes(result.path)) collisions.push(result.path)
}

/** Applying a transaction never lowers the counter for sequential names (rule zookeeper.node-zxids). */
function withoutFallingCounters({ nodes }: DataTree, txn: ZkTxn): ZkTxn {
  const changes = Object.entries(txn.changes).map(([path, znode]) => {
    const creates = nodes[path]?.creates ?? 0
    return [path, znode !== null && znode.creates < creates ? { ...znode, creates } : znode] as const
  })
  return { ...txn, changes: Object.fromEntries(changes) as Record<ZnodePath, ZkTxn["changes"][ZnodePath]> }
}

/** After a failed multi, an older leader forgot what other proposals change in the parent nodes. */
const forgetsParents = ({ multiRollback }: ZooKeeperBehaviour): boolean => multiRollback === "forgetsParents"
