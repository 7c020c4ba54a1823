/**
 * Writes at the level `grain: atomic`, where proposing, logging and committing a transaction are one step. `id` is the
 * server to which the client is connected. A follower is "in touch" if it follows the leader and can reach it.
 */
import { castDraft } from "immer"
import type { ProcessName } from "../../network/state.ts"
import type { Rules } from "../../rules.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft } from "../data/tree.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { recordCommit } from "../fault-history.ts"
import { canCommit, isInTouch } from "../leaders.ts"
import { hasQuorum } from "../quorums.ts"
import { serverOf } from "../servers.ts"
import { applyToServer } from "../serving/apply-transaction.ts"
import { ensembleSize, type ZkTxn, type ZooKeeperDraft } from "../state.ts"
import { startLooking } from "./lifecycle.ts"
import { isOutOfZxids } from "./next-zxid.ts"

/**
 * Commits a transaction, and lets the server that responds to the client catch up. A rejected write has no transaction
 * (`null`) and is answered in the same order. Without a quorum there is no response: the leader steps down and the
 * connection is lost. The transaction then stays in some logs, and the next leader decides about it (rule
 * zookeeper.connection-loss). Returns whether the client can get a response. `requester` is a client that is closing
 * its own session, and so must get a response instead of the notice that the session has expired.
 */
export function commit(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  leaderId: number,
  txn: ZkTxn | null,
  requester: ProcessName | null = null,
  replacedRules: Rules = {},
): boolean {
  if (tryCommit(draft, { behaviour, replacedRules }, leaderId, txn, requester)) {
    catchUp(draft, behaviour, id, leaderId, requester)
    return true
  }
  startLooking(draft, leaderId)
  if (id !== leaderId) startLooking(draft, id)
  return false
}

function tryCommit(
  draft: ZooKeeperDraft,
  ensemble: Pick<EnsembleSetup, "behaviour" | "replacedRules">,
  leaderId: number,
  txn: ZkTxn | null,
  requester: ProcessName | null,
): boolean {
  if (txn === null) return canCommit(draft, leaderId, ensemble)
  return (
    !isOutOfZxids(serverOf(draft, leaderId), ensemble.behaviour) && propose(draft, ensemble, leaderId, txn, requester)
  )
}

/**
 * A leader and every follower in touch log a transaction. If they are a quorum, it is committed and the leader applies it. If
 * not, it stays in their logs, and the next leader decides about it.
 */
function propose(
  draft: ZooKeeperDraft,
  ensemble: Pick<EnsembleSetup, "behaviour" | "replacedRules">,
  leaderId: number,
  txn: ZkTxn,
  requester: ProcessName | null,
): boolean {
  const size = ensembleSize(draft.servers)
  const holders: number[] = []
  for (let id = 1; id <= size; id += 1) if (id === leaderId || isInTouch(draft, id, leaderId)) holders.push(id)
  for (const id of holders) {
    const server = serverOf(draft, id)
    server.log = castDraft([...fromDraft(server.log), txn])
  }
  if (!hasQuorum(ensemble, "writeQuorum", draft.servers, leaderId, (id) => holders.includes(id))) return false
  recordCommit(draft, txn.zxid)
  applyToServer(draft, ensemble.behaviour, leaderId, txn, requester)
  return true
}

/** A follower in touch applies every transaction that its leader has applied. */
export function catchUp(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  leaderId: number,
  requester: ProcessName | null = null,
): void {
  if (id === leaderId) return
  const { log, lastProcessed } = serverOf(draft, id)
  const committed = serverOf(draft, leaderId).lastProcessed
  for (const txn of fromDraft(log)) {
    if (txn.zxid > lastProcessed && txn.zxid <= committed) applyToServer(draft, behaviour, id, txn, requester)
  }
}
