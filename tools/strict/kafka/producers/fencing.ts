// Sends transactional requests with an old producer epoch, which a server must reject. They come from an instance that
// was replaced (a zombie) or, with KIP-890, arrive late from a transaction that has ended.

import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import { anyError } from "../../core/pattern.ts"
import type { StrictRule } from "../../core/rule.ts"
import type { EndTxnKind } from "../operations/producers.ts"
import { replace, sendEnd, transact } from "./ending.ts"
import { groupOf, sendAddGroup, sendOffset } from "./offsets.ts"
import { type ErrorNames, expectRejection } from "./refusal.ts"
import type { ProducerEpochState, StrictTransactionalProducer } from "./state.ts"
import { kip890Rules, transactionRules as rules } from "./transaction-rules.ts"
import { hasKip890, produce, sendAdd, sendBatch, type TransactionalWriter } from "./writing.ts"

/** A request with an old epoch. `fenced` gives its expectations, from the errors that Kafka has for that request. */
type Stale = (
  at: TransactionalWriter,
  old: ProducerEpochState,
  fenced: (...errors: ErrorNames) => readonly RuleExpectation<object>[],
) => ExchangeSteps

/** The errors with which a coordinator fences a request. Old API versions have only the second one. */
const ofCoordinators: ErrorNames = ["PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH"]

export const staleWrite: Stale = (at, old, fenced) => sendBatch(at, old, 1, fenced("INVALID_PRODUCER_EPOCH"))

export const staleAdd: Stale = ({ partition }, old, fenced) => sendAdd(old, [partition], fenced(...ofCoordinators))

export const staleOffset: Stale = (at, old, fenced) =>
  hasKip890(at.producer)
    ? sendOffset(old, groupOf(at), 0, fenced(...ofCoordinators))
    : sendAddGroup(old, groupOf(at), fenced(...ofCoordinators))

export const staleEnd = (end: EndTxnKind): Stale =>
  function* (_at, old, fenced) {
    yield* sendEnd(old, end, fenced(...ofCoordinators))
  }

/** Sends nothing if the server has given out the same epoch again. Another rule reports that. */
function* sendStale(at: TransactionalWriter, old: ProducerEpochState, rule: StrictRule, stale: Stale): ExchangeSteps {
  const { session } = at.producer
  if (session === old) return
  const others = session.by.producerId === old.by.producerId ? [] : ["INVALID_PRODUCER_ID_MAPPING"]
  yield* stale(at, old, (...errors) =>
    expectRejection(rule, rules["fenced-requests-name-the-epoch"], ...errors, ...others),
  )
  if (hasKip890(at.producer) && at.producer.open === undefined) yield* findNoTransaction(at.producer)
}

/**
 * Checks that the rejected request has begun no transaction. The last end must then still succeed if it is sent again. If this
 * instance has ended none, a commit must fail.
 */
function* findNoTransaction({ session, ended }: StrictTransactionalProducer): ExchangeSteps {
  const rule = kip890Rules["fenced-requests-begin-nothing"]
  if (ended === undefined) yield* sendEnd(session, "commit", [[rule, anyError("INVALID_TXN_STATE")]])
  else yield* sendEnd(ended.session, ended.end, [[rule, {}]])
}

/** Replaces an instance in the middle of a transaction, and returns the session that it had. */
export function* interrupt(at: TransactionalWriter): ExchangeSteps<ProducerEpochState> {
  yield* produce(at, 1)
  const { session } = at.producer
  yield* replace(at)
  return session
}

/**
 * An instance is replaced, and continues. It has written to this partition, so even a server that
 * does not ask the coordinator knows of the new epoch from the marker.
 */
export function* actAsZombie(at: TransactionalWriter, stale: Stale, hasSuccessorBegun: boolean): ExchangeSteps {
  const old = yield* interrupt(at)
  if (hasSuccessorBegun) yield* produce(at, 1)
  yield* sendStale(at, old, rules["old-instances-are-fenced"], stale)
}

export function* sendLateWrite(at: TransactionalWriter, end: EndTxnKind, hasNextBegun: boolean): ExchangeSteps {
  const old = yield* transact(at, end)
  if (hasNextBegun) yield* produce(at, 1)
  yield* sendStale(at, old, kip890Rules["late-writes-are-fenced"], staleWrite)
}

/**
 * Sends the end of a transaction again during the next one. In the first protocol, that would end the next transaction
 * (KAFKA-17754).
 */
export function* sendLateEnd(at: TransactionalWriter, end: EndTxnKind): ExchangeSteps {
  const old = yield* transact(at, end)
  yield* produce(at, 1)
  yield* sendStale(at, old, kip890Rules["late-ends-are-fenced"], staleEnd(end))
}
