// The ways in which a transaction ends, for the commands in transactions.ts: a commit or an abort, a repeated or a
// contradictory one, one without a transaction, and a new producer instance. A session is a producer's state in one
// epoch. With KIP-890 every end raises the epoch, and so begins a new session.

import type { ExchangeSteps, RuleExpectation, StrictResponse } from "../../core/exchange.ts"
import { atLeast, type ResponsePattern } from "../../core/pattern.ts"
import type { StrictRule } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { EndTxnKind, StrictProducerIdentity } from "../operations/producers.ts"
import type { StrictKafkaState } from "../state.ts"
import { expectProducerId, freshIdentity } from "./identity.ts"
import { awaitOffset } from "./offsets.ts"
import { expectRejection } from "./refusal.ts"
import type { ProducerEpochState, StrictTransactionalProducer } from "./state.ts"
import { kip890Rules, transactionRules as rules } from "./transaction-rules.ts"
import { awaitMarkers, hasKip890, produce, type TransactionalWriter } from "./writing.ts"

const invalidState = (rule: StrictRule, ...others: readonly "PRODUCER_FENCED"[]): readonly RuleExpectation<object>[] =>
  expectRejection(rule, rules["misplaced-requests-have-an-invalid-state"], "INVALID_TXN_STATE", ...others)

export function sendEnd(
  { by }: ProducerEpochState,
  end: EndTxnKind,
  expect: readonly RuleExpectation<StrictProducerIdentity>[],
): ExchangeSteps<StrictResponse<Partial<StrictProducerIdentity>>> {
  const says = `${by.name} ${end}s with epoch ${by.epoch}`
  return ask("endTransaction", { by, end }, { says, expect, writes: true })
}

/**
 * The identities that may follow a session: a higher epoch, or a new id, which Kafka takes when the epochs are used up.
 */
function successors(
  state: StrictKafkaState,
  { by }: ProducerEpochState,
): readonly ResponsePattern<StrictProducerIdentity>[] {
  return [{ producerId: by.producerId, epoch: atLeast(by.epoch + 1) }, freshIdentity(state)]
}

function adoptIdentity(
  state: StrictKafkaState,
  producer: StrictTransactionalProducer,
  response: Partial<StrictProducerIdentity>,
): void {
  const { by } = producer.session
  const { producerId = by.producerId, epoch = by.epoch } = response
  if (producerId === by.producerId && epoch === by.epoch) return
  state.producers.ids.add(producerId)
  producer.session = { by: { ...by, producerId, epoch }, sequences: new Map() }
}

/**
 * Notes the end of the open transaction. The coordinator responds before it writes the markers, so this waits for one marker in
 * each partition, and for the offsets of each group.
 */
function* close(state: StrictKafkaState, producer: StrictTransactionalProducer, end: EndTxnKind): ExchangeSteps {
  const { open } = producer
  if (open === undefined) return
  producer.open = undefined
  open.outcome = end === "commit" ? "committed" : "aborted"
  yield* awaitMarkers(open.partitions, 1)
  for (const group of open.groups) yield* awaitOffset(state, group, end)
}

function* finish({ state, producer }: TransactionalWriter, end: EndTxnKind, rule: StrictRule): ExchangeSteps {
  const { session } = producer
  const raised: RuleExpectation<StrictProducerIdentity> = [
    kip890Rules["ends-raise-the-epoch"],
    ...successors(state, session),
  ]
  adoptIdentity(
    state,
    producer,
    yield* sendEnd(session, end, hasKip890(producer) ? [[rule, {}], raised] : [[rule, {}]]),
  )
  producer.ended = { session, end }
  yield* close(state, producer, end)
}

export function* endOpen(at: TransactionalWriter, end: EndTxnKind): ExchangeSteps {
  if (at.producer.open !== undefined) yield* finish(at, end, rules["transactions-can-end"])
}

/** Writes and ends a transaction, and returns the session that it had. */
export function* transact(at: TransactionalWriter, end: EndTxnKind): ExchangeSteps<ProducerEpochState> {
  yield* produce(at, 1)
  const { session } = at.producer
  yield* endOpen(at, end)
  return session
}

/** A client sends the same end again if the response was lost. */
export function* repeatEnd(at: TransactionalWriter, end: EndTxnKind): ExchangeSteps {
  const { producer } = at
  const ended = yield* transact(at, end)
  const { producerId, epoch } = producer.session.by
  const same: RuleExpectation<StrictProducerIdentity> = hasKip890(producer)
    ? [kip890Rules["repeated-ends-give-the-same-epoch"], { producerId, epoch }]
    : [rules["ends-can-be-repeated"], {}]
  yield* sendEnd(ended, end, [same])
  // The repeated end must have added no marker.
  yield* awaitMarkers([at.partition], 0)
}

export function* reverseEnd(at: TransactionalWriter, end: EndTxnKind): ExchangeSteps {
  const ended = yield* transact(at, end)
  // If an end has not raised the epoch, KIP-890 takes this for the end of a further transaction.
  if (hasKip890(at.producer) && ended === at.producer.session) return
  // Kafka 4.3.2 takes this commit for one that has crossed a time-out (KAFKA-20785).
  const others = hasKip890(at.producer) && end === "abort" ? (["PRODUCER_FENCED"] as const) : []
  yield* sendEnd(ended, end === "commit" ? "abort" : "commit", invalidState(rules["outcomes-are-final"], ...others))
}

export function* endNothing(at: TransactionalWriter, end: EndTxnKind): ExchangeSteps {
  const { producer } = at
  yield* endOpen(at, "commit")
  // In the first protocol, an end after another one would count as a retry of it, or as its opposite. So a new instance starts first.
  if (producer.ended !== undefined && !hasKip890(producer)) yield* replace(at)
  if (hasKip890(producer) && end === "abort") yield* finish(at, end, kip890Rules["aborts-need-no-transaction"])
  else yield* sendEnd(producer.session, end, invalidState(rules["ends-need-a-transaction"]))
}

/** Starts a new instance, which aborts the open transaction. */
export function* replace({ state, producer }: TransactionalWriter): ExchangeSteps {
  const { session } = producer
  const { name } = session.by
  const response = yield* ask(
    "initProducer",
    { name },
    {
      says: `init the transactional producer ${name} again`,
      expect: [expectProducerId(session.by), [rules["new-instances-get-a-new-epoch"], ...successors(state, session)]],
      writes: true,
    },
  )
  adoptIdentity(state, producer, response)
  producer.ended = undefined
  yield* close(state, producer, "abort")
}
