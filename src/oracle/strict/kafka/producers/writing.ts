import type { Expectation, Steps } from "../../core/exchange.ts"
import { settle } from "../logs/ends.ts"
import { appended } from "../logs/writing.ts"
import { ask } from "../operations/index.ts"
import { append, newRecords, type Partition, type State } from "../state.ts"
import { refusal } from "./refusal.ts"
import { numberedText, type Written } from "./sequences.ts"
import type { OpenTransaction, Session, TransactionalProducer } from "./state.ts"
import { kip890Rules, transactionRules as rules } from "./transaction-rules.ts"

/** A transactional producer at a partition. */
export interface Transactor {
  readonly state: State
  readonly producer: TransactionalProducer
  readonly partition: Partition
}

export const accepted: Expectation<object> = [rules["transactions-accept-writes"], {}]

export const hasKip890 = ({ session }: TransactionalProducer): boolean => session.by.protocol === "kip-890"

/** There is no request that begins a transaction. The first partition or group does. */
export function opened(producer: TransactionalProducer): OpenTransaction {
  producer.open ??= { outcome: "open", partitions: new Set(), groups: new Set() }
  return producer.open
}

/** Waits until each partition has `count` more markers. If a server takes more or fewer offsets, the model follows it. */
export function* awaitMarkers(partitions: Iterable<Partition>, count: number): Steps {
  const all = [...partitions]
  for (const partition of all) Object.assign(partition, { end: partition.end + count, mayLag: true })
  for (const partition of all) yield* settle(partition, rules["markers-take-one-offset"])
}

export function* sendAdd({ by }: Session, added: readonly Partition[], expect: readonly Expectation<object>[]): Steps {
  const partitions = added.map(({ index }) => index)
  const says = `${by.name} adds partition ${partitions.join(" and ")} to its transaction with epoch ${by.epoch}`
  yield* ask("addToTransaction", { by, partitions }, { says, expect, writes: true })
}

export function* add(producer: TransactionalProducer, partitions: readonly Partition[]): Steps {
  yield* sendAdd(producer.session, partitions, [accepted])
  for (const partition of partitions) opened(producer).partitions.add(partition)
}

/** Sends the next batch of a session. */
export function* sendBatch(
  at: Transactor,
  { by, sequences }: Session,
  count: number,
  expect: readonly Written[],
): Steps {
  const { state, producer, partition } = at
  const sequence = sequences.get(partition) ?? 0
  const batch = { partition: partition.index, records: newRecords(state, count), sequence }
  const says = `${by.name} produces ${numberedText(batch, by.epoch)}`
  const { offset } = yield* ask("produceInTransaction", { ...batch, by }, { says, expect, writes: true })
  if (offset === undefined) return
  opened(producer).partitions.add(partition)
  append(partition, offset, batch.records, producer.open)
  sequences.set(partition, sequence + count)
}

/** Writes to the open transaction, or to a new one. */
export function* produce(at: Transactor, count: number): Steps {
  const { producer, partition } = at
  const isAdded = producer.open?.partitions.has(partition) === true
  if (!isAdded && !hasKip890(producer)) yield* add(producer, [partition])
  const joins = !isAdded && hasKip890(producer)
  yield* sendBatch(at, producer.session, count, [
    joins ? [kip890Rules["writes-join-the-transaction"], {}] : accepted,
    // Some servers mark the start of a transaction too.
    ...appended(partition, isAdded ? undefined : rules["markers-take-one-offset"]),
  ])
}

/** In the first protocol, a write that comes before its transaction or after it. */
export function* produceUnadded(at: Transactor): Steps {
  if (at.producer.open?.partitions.has(at.partition) === true) return
  const rule = rules["writes-need-an-added-partition"]
  const exactly = rules["misplaced-requests-have-an-invalid-state"]
  yield* sendBatch(at, at.producer.session, 1, refusal(rule, exactly, "INVALID_TXN_STATE", "TRANSACTION_ABORTABLE"))
}
