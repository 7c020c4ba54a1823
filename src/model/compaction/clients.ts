import { castDraft } from "immer"
import { current } from "../../engine/draft/index.ts"
import { type Action, action, type Visible } from "../../engine/model.ts"
import type { TxnResult } from "../transactions/entries.ts"
import { upTo } from "../up-to.ts"
import type { KeyedBatch } from "./batch.ts"
import type { CompactionConfig } from "./config.ts"
import { appendBatch } from "./log.ts"
import { applyFetch, newTableReader, type TableReader } from "./reading.ts"
import { advanceHighWatermark, leaderEpochOf } from "./replication.ts"
import { type CompactedPartition, changeLog, logOf, type PartitionDraft } from "./state.ts"

export type CompactionProducer = { readonly producer: number }

/** A batch, as the keys that it deletes and then those that it gives a value. */
type Writes = { readonly deletes: readonly string[]; readonly puts: readonly string[] }

/** The key of a marker has the same four bytes as the integer 0 or 1 (ControlRecordType). */
const markerKeys = { abort: "k0", commit: "k1" } as const

export const eachProducer = ({ kafka }: CompactionConfig, ...types: string[]): readonly CompactionProducer[] =>
  kafka.producers.flatMap((type, at) => (types.includes(type) ? { producer: at + 1 } : []))

/** Producers, their transactions and one consumer. The transaction coordinator is not modelled: it writes each marker once. */
export function clientActions(config: CompactionConfig): readonly Action<CompactedPartition>[] {
  const hasIsr = ({ isr }: Visible<CompactedPartition>): boolean => isr.length >= config.kafka.minInsyncReplicas
  // The consumer as it would be after its next fetch, which returns at most 1 batch.
  const fetched = (state: Visible<CompactedPartition>): TableReader | null =>
    state.consumer && applyFetch(config.compaction, logOf(state), current(state.consumer), 1)
  return [
    action<CompactedPartition, CompactionProducer & Writes>("Produce", {
      kind: "workload",
      spends: "records",
      cites: ["compaction.latest-value"],
      choices: eachProducer(config, ...config.kafka.producers).flatMap((one) =>
        listPossibleBatches(config).map((writes) => ({ ...one, ...writes })),
      ),
      guard(state, { producer, deletes }) {
        const last = lastBatchOf(state, producer)
        return (
          hasIsr(state) && (!last?.marker || isCommitted(state, last)) && deletes.every((key) => wasWritten(state, key))
        )
      },
      effect: (draft, { producer, ...writes }) => write(config, draft, producer, writes),
    }),
    action<CompactedPartition, CompactionProducer & { readonly result: TxnResult }>("EndTransaction", {
      kind: "protocol",
      cites: ["compaction.markers"],
      choices: eachProducer(config, "transactional").flatMap((one) =>
        (["abort", "commit"] as const).map((result) => ({ ...one, result })),
      ),
      guard(state, { producer, result }) {
        const last = lastBatchOf(state, producer)
        return last !== undefined && !last.marker && hasIsr(state) && (result === "abort" || isCommitted(state, last))
      },
      effect: (draft, { producer, result }) =>
        write(config, draft, producer, { deletes: [], puts: [markerKeys[result]] }, result),
    }),
    action<CompactedPartition>("StartConsumer", {
      kind: "workload",
      spends: "reads",
      cites: ["transactions.read-committed"],
      guard: (state) => logOf(state).highWatermark > logOf(state).start,
      effect(draft) {
        // The new consumer makes its first fetch in the same step. `overdue` was about the previous consumer.
        draft.consumer = castDraft(newTableReader(logOf(draft).start))
        draft.consumer = castDraft(fetched(draft))
        draft.history.overdue = []
      },
    }),
    action<CompactedPartition>("Consume", {
      kind: "protocol",
      cites: ["transactions.read-committed", "compaction.next-offset", "compaction.empty-markers"],
      guard: (state) => fetched(state)?.position !== state.consumer?.position,
      effect(draft) {
        draft.consumer = castDraft(fetched(draft))
      },
    }),
  ]
}

/** A batch writes or deletes one key. With `batchSize: 2` it can also write k0, as its second record. */
function listPossibleBatches({ kafka }: CompactionConfig): readonly Writes[] {
  const keys = upTo(kafka.keys).map((number) => `k${number - 1}`)
  const seconds = kafka.batchSize > 1 ? [[], keys.slice(0, 1)] : [[]]
  return seconds.flatMap((second) =>
    keys.flatMap((key) => [
      { deletes: [], puts: [key, ...second] },
      { deletes: [key], puts: second },
    ]),
  )
}

/**
 * `written` has all batches that the producers have written and no election has lost, even if compaction has removed
 * them.
 */
const lastBatchOf = ({ written }: Visible<CompactedPartition>, producer: number): KeyedBatch | undefined =>
  written.findLast((batch) => batch.producer?.id === `${producer}`)

const isCommitted = (state: Visible<CompactedPartition>, { last }: KeyedBatch): boolean =>
  last < logOf(state).highWatermark

const wasWritten = ({ written }: Visible<CompactedPartition>, key: string): boolean =>
  written.some(({ marker, records }) => !marker && records.some((record) => record.key === key))

/** The value of a record is the number of its batch, so it also differs from a lost record at the same offset. */
function write(
  config: CompactionConfig,
  draft: PartitionDraft,
  producer: number,
  { deletes, puts }: Writes,
  marker?: TxnResult,
): void {
  const type = config.kafka.producers[producer - 1]
  const first = logOf(draft).end
  const value = marker ?? `v${config.budgets.records - (draft.budgets.records ?? 0)}`
  const records = [...deletes, ...puts].map((key, at) => ({
    offset: first + at,
    key,
    value: at < deletes.length ? null : value,
  }))
  // With transaction version 2, each marker raises the producer's epoch (KIP-890).
  const bump = marker && config.kafka.transactionVersion === 2 ? 1 : 0
  const epoch = (lastBatchOf(draft, producer)?.producer?.epoch ?? 0) + bump
  const batch: KeyedBatch = {
    first,
    last: first + records.length - 1,
    records,
    ...(type !== "plain" && { producer: { id: `${producer}`, epoch, isTransactional: type === "transactional" } }),
    ...(marker && { marker }),
  }
  draft.written.push(castDraft(batch))
  if (batch.producer) draft.history.lastSent[producer] = batch.last
  changeLog(draft, draft.leader, (log) => appendBatch(log, { ...batch, leaderEpoch: leaderEpochOf(log) }))
  advanceHighWatermark(config, draft)
}
