import type { TransactionMetadata } from "../entries.ts"
import type { TxnResponse } from "../requests.ts"
import type { CachedTransaction } from "../state.ts"
import { failEpochOverflow, type TxnDecision, type TxnDecisionContext, transitionTo } from "./decision.ts"
import { prepareInNextEpoch } from "./end-txn.ts"

/**
 * The coordinator's own abort of an open transaction, for a successor or after a timeout. It raises the epoch, which
 * fences the producer (TransactionMetadata.prepareFenceProducerEpoch). `known` is the transactional id in the
 * coordinator's memory. In the result, `remember` changes that memory at once, `write` is the state to append, and
 * `answer` is sent once that is committed. `nextId` is the new producer id that follows when the epochs have run out.
 */
export function fence(context: TxnDecisionContext, known: CachedTransaction, answer: TxnResponse): TxnDecision {
  const { rules } = context
  const { state } = known
  if (state.producerEpoch === rules.maxEpoch && rules.abortAtMaxEpoch === "fails")
    return failEpochOverflow(state, "PrepareAbort")
  if (context.protocol === "KIP-98") {
    const raised = raiseEpochInMemory(context, known)
    return { answer, remember: raised, write: abortInSameEpoch(raised.state) }
  }
  const write = prepareInNextEpoch(context, state, "abort")
  return rules.fencingAbort === "likeEndTxn" ? { answer, write } : abortAsOlderRelease(context, known, answer, write)
}

/**
 * With KIP-98 the producer is fenced before the abort is written. If that write fails, the next attempt keeps the
 * epoch. `isFencing` marks that an earlier attempt has already raised it.
 */
function raiseEpochInMemory(
  { rules }: TxnDecisionContext,
  { state, isFencing }: CachedTransaction,
): Omit<CachedTransaction, "pending"> {
  const step = isFencing && rules.failedFencing === "raisesOnce" ? 0 : 1
  const producerEpoch = Math.min(state.producerEpoch + step, rules.maxEpoch)
  return { state: { ...state, producerEpoch, lastEpoch: null }, isFencing: true }
}

export const abortInSameEpoch = (state: TransactionMetadata): TransactionMetadata =>
  transitionTo(state, { status: "PrepareAbort", protocol: "KIP-98" })

/** Older coordinators took no new producer id for their own abort. The first ones also raised the epoch as with KIP-98. */
function abortAsOlderRelease(
  context: TxnDecisionContext,
  known: CachedTransaction,
  answer: TxnResponse,
  write: TransactionMetadata,
): TxnDecision {
  const { fencingAbort, maxEpoch } = context.rules
  if (fencingAbort === "keepsProducerId") return { answer, write: { ...write, nextId: null } }
  const remember = raiseEpochInMemory(context, known)
  if (remember.state.producerEpoch === maxEpoch)
    return { ...failEpochOverflow(remember.state, "PrepareAbort"), remember }
  return { answer, remember, write: { ...prepareInNextEpoch(context, remember.state, "abort"), nextId: null } }
}
