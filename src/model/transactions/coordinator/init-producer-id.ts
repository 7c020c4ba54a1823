import type { Draft } from "immer"
import { identityOf, type ProducerIdAndEpoch, type TransactionMetadata } from "../entries.ts"
import type { InitProducerId } from "../requests.ts"
import type { TransactionalState } from "../state.ts"
import {
  failEpochOverflow,
  isBusy,
  isExhausted,
  refuse,
  type TxnDecision,
  type TxnDecisionContext,
  transitionTo,
} from "./decision.ts"
import { fence } from "./fence.ts"

/** An id before its first InitProducerId is committed. */
const newMetadata = (producerId: number): TransactionMetadata => ({
  producerId,
  producerEpoch: -1,
  status: "Empty",
  partitions: [],
  protocol: "KIP-98",
  previousId: null,
  nextId: null,
  lastEpoch: null,
})

/**
 * Gives a producer the next epoch of its id. An open transaction is aborted first, and the producer must ask again. No
 * partition learns of the new epoch otherwise (TransactionCoordinator.prepareInitProducerIdTransit).
 *
 * `identity` is null for a new producer, and is the producer id and epoch of one that asks for its own next epoch
 * (KIP-360). `known` is the transactional id in the coordinator's memory, and `freshId` is an unused producer id. In
 * the result, `remember` changes the memory at once, and `answer` is sent once `write` is committed.
 */
export function initProducerId(context: TxnDecisionContext, { identity }: InitProducerId): TxnDecision {
  const { rules, known, freshId } = context
  if (identity !== null && (known?.state.producerEpoch ?? -1) < 0 && rules.expiredId === "refused")
    return refuse("INVALID_PRODUCER_ID_MAPPING")
  if (known === undefined)
    return { ...raiseEpoch(context, newMetadata(freshId), identity), remember: { state: newMetadata(freshId) } }
  const { state } = known
  if (isBusy(known)) return refuse("CONCURRENT_TRANSACTIONS")
  if (identity !== null && !isOwnProducerId(context, state, identity)) return refuse("PRODUCER_FENCED")
  if (state.status !== "Ongoing") return raiseEpoch(context, state, identity)
  if (identity !== null && isOutdated(state, identity, known.isFencing) && rules.ownRaise === "checked")
    return refuse("PRODUCER_FENCED")
  return fence(context, known, { error: "CONCURRENT_TRANSACTIONS" })
}

const isOwnProducerId = (
  { rules }: TxnDecisionContext,
  state: TransactionMetadata,
  identity: ProducerIdAndEpoch,
): boolean =>
  state.producerEpoch < 0 ||
  identity.producerId === state.producerId ||
  (identity.producerId === state.previousId && isExhausted(rules, identity))

/** An abort that has failed may have raised the epoch in memory. */
const isOutdated = (state: ProducerIdAndEpoch, identity: ProducerIdAndEpoch, isFencing = false): boolean =>
  identity.producerId !== state.producerId || identity.producerEpoch < state.producerEpoch - (isFencing ? 1 : 0)

/** TransactionMetadata.prepareIncrementProducerEpoch and prepareProducerIdRotation. */
function raiseEpoch(
  { rules, freshId }: TxnDecisionContext,
  state: TransactionMetadata,
  asked: ProducerIdAndEpoch | null,
): TxnDecision {
  const empty = (change: Partial<TransactionMetadata>): TxnDecision => {
    const write = transitionTo(state, { status: "Empty", ...change })
    return { answer: { error: null, identity: identityOf(write) }, write }
  }
  if (asked !== null && state.producerEpoch >= 0 && asked.producerEpoch !== state.producerEpoch) {
    if (isExhausted(rules, state) && rules.retryAtLastEpoch === "fails") return failEpochOverflow(state, "Empty")
    // `lastEpoch`, if set, is the epoch before the last bump. A request with it counts as a retry.
    return asked.producerEpoch === state.lastEpoch ? empty({}) : refuse("PRODUCER_FENCED")
  }
  const lastEpoch = asked === null || state.producerEpoch < 0 ? null : state.producerEpoch
  return isExhausted(rules, state)
    ? empty({ producerId: freshId, producerEpoch: 0, lastEpoch })
    : empty({ producerEpoch: state.producerEpoch + 1, lastEpoch })
}

/** A producer that is only idempotent gets a new id from any broker, whatever identity it names. */
export function newIdentity({ issued }: Draft<TransactionalState>): ProducerIdAndEpoch {
  issued.producerIds += 1
  return { producerId: issued.producerIds, producerEpoch: 0 }
}

/** A coordinator checks this first. `maxMs` is `transaction.max.timeout.ms`. */
export const validateTransactionTimeout = (timeoutMs: number, maxMs: number): "INVALID_TRANSACTION_TIMEOUT" | null =>
  timeoutMs > 0 && timeoutMs <= maxMs ? null : "INVALID_TRANSACTION_TIMEOUT"
