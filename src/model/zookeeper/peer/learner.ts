import { castDraft } from "immer"
import { fromDraft } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { ZkTxn, ZooKeeperDraft } from "../state.ts"
import { queueForApplying, queueForLog } from "./broadcast.ts"
import { crash } from "./lifecycle.ts"
import { peerOf, recordFault } from "./peers.ts"

/** An observer applies a committed transaction, and logs it without an acknowledgement. */
export function acceptInform(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, txn: ZkTxn): void {
  queueForLog(draft, ensemble, id, txn)
  queueForApplying(draft, ensemble, id, txn)
}

/** A follower logs a proposal and waits for its commit. */
export function acceptProposal(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, txn: ZkTxn): void {
  peerOf(draft, id).pending.push(castDraft(txn))
  queueForLog(draft, ensemble, id, txn)
}

/** A follower applies a commit, which must be for its oldest uncommitted proposal. If it is for another one, the server exits. */
export function acceptCommit(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, of: Zxid): void {
  const { pending } = peerOf(draft, id)
  const first: ZkTxn | undefined = fromDraft(pending[0])
  if (first === undefined) {
    recordFault(draft, "illegal", id, "a COMMIT without a proposal")
  } else if (first.zxid !== of) {
    recordFault(draft, "illegal", id, "a COMMIT out of order")
    crash(draft, id)
  } else {
    pending.shift()
    queueForApplying(draft, ensemble, id, first)
  }
}
