// Writes records within a transaction. In the original protocol the producer first sends AddPartitionsToTxn, and with
// KIP-890 the write itself adds the partition.

import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import { settle } from "../logs/ends.ts"
import { expectAppended } from "../logs/writing.ts"
import { ask } from "../operations/index.ts"
import { append, newRecords, type StrictKafkaState, type StrictPartition } from "../state.ts"
import { expectRejection } from "./refusal.ts"
import { describeNumberedBatch, type OffsetExpectation } from "./sequences.ts"
import type { ProducerEpochState, StrictOpenTransaction, StrictTransactionalProducer } from "./state.ts"
import { kip890Rules, transactionRules as rules } from "./transaction-rules.ts"

/** A transactional producer at a partition. */
export interface TransactionalWriter {
  readonly state: StrictKafkaState
  readonly producer: StrictTransactionalProducer
  readonly partition: StrictPartition
}

export const accepted: RuleExpectation<object> = [rules["transactions-accept-writes"], {}]

export const hasKip890 = ({ session }: StrictTransactionalProducer): boolean => session.by.protocol === "kip-890"

/** There is no request that begins a transaction. The first partition or group does. */
export function ensureTransaction(producer: StrictTransactionalProducer): StrictOpenTransaction {
  producer.open ??= { outcome: "open", partitions: new Set(), groups: new Set() }
  return producer.open
}

/** Waits until each partition has `count` more markers. If a server takes more or fewer offsets, the model follows it. */
export function* awaitMarkers(partitions: Iterable<StrictPartition>, count: number): ExchangeSteps {
  const all = [...partitions]
  for (const partition of all) Object.assign(partition, { end: partition.end + count, mayLag: true })
  for (const partition of all) yield* settle(partition, rules["markers-take-one-offset"])
}

export function* sendAdd(
  { by }: ProducerEpochState,
  added: readonly StrictPartition[],
  expect: readonly RuleExpectation<object>[],
): ExchangeSteps {
  const partitions = added.map(({ index }) => index)
  const says = `${by.name} adds partition ${partitions.join(" and ")} to its transaction with epoch ${by.epoch}`
  yield* ask("addToTransaction", { by, partitions }, { says, expect, writes: true })
}

export function* add(producer: StrictTransactionalProducer, partitions: readonly StrictPartition[]): ExchangeSteps {
  yield* sendAdd(producer.session, partitions, [accepted])
  for (const partition of partitions) ensureTransaction(producer).partitions.add(partition)
}

/** Sends the next batch of a session. */
export function* sendBatch(
  at: TransactionalWriter,
  { by, sequences }: ProducerEpochState,
  count: number,
  expect: readonly OffsetExpectation[],
): ExchangeSteps {
  const { state, producer, partition } = at
  const sequence = sequences.get(partition) ?? 0
  const batch = { partition: partition.index, records: newRecords(state, count), sequence }
  const says = `${by.name} produces ${describeNumberedBatch(batch, by.epoch)}`
  const { offset } = yield* ask("produceInTransaction", { ...batch, by }, { says, expect, writes: true })
  if (offset === undefined) return
  ensureTransaction(producer).partitions.add(partition)
  append(partition, offset, batch.records, producer.open)
  sequences.set(partition, sequence + count)
}

/** Writes to the open transaction, or to a new one. */
export function* produce(at: TransactionalWriter, count: number): ExchangeSteps {
  const { producer, partition } = at
  const isAdded = producer.open?.partitions.has(partition) === true
  if (!isAdded && !hasKip890(producer)) yield* add(producer, [partition])
  const joins = !isAdded && hasKip890(producer)
  yield* sendBatch(at, producer.session, count, [
    joins ? [kip890Rules["writes-join-the-transaction"], {}] : accepted,
    // Some servers mark the start of a transaction too. So a gap before its first batch counts under the rule about markers.
    ...expectAppended(partition, isAdded ? undefined : rules["markers-take-one-offset"]),
  ])
}

/** In the first protocol, a write that comes before its transaction or after it. */
export function* produceUnadded(at: TransactionalWriter): ExchangeSteps {
  if (at.producer.open?.partitions.has(at.partition) === true) return
  const rule = rules["writes-need-an-added-partition"]
  const exactly = rules["misplaced-requests-have-an-invalid-state"]
  yield* sendBatch(
    at,
    at.producer.session,
    1,
    expectRejection(rule, exactly, "INVALID_TXN_STATE", "TRANSACTION_ABORTABLE"),
  )
}
