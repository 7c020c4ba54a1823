/**
 * The actions by which replicas remove data: compaction, retention and the expiry of producers. Each replica cleans its
 * log on its own, so the logs can differ below the high watermark. The cleaner's rules are in cleaner.ts; this file
 * decides when a pass is possible and how far it goes. Time (`now`) counts whole periods of delete.retention.ms.
 */
import { type Action, action, type Visible } from "../../engine/model.ts"
import type { KeyedBatch } from "./batch.ts"
import { cleanableEnd, cleanBatches } from "./cleaner.ts"
import { type CompactionProducer, eachProducer } from "./clients.ts"
import type { CompactionConfig } from "./config.ts"
import { type CompactedLog, deleteSegmentsBelow, firstUnstable, producersOf, snapshotAt } from "./log.ts"
import { type CompactionBroker, eachBroker } from "./replication.ts"
import { type CompactedPartition, changeLog, logOf } from "./state.ts"
import { TransactionScan } from "./transaction-scan.ts"

type View = Visible<CompactedPartition>

/** With `rolls`, a new segment begins first, so that the last batch can be cleaned too. */
type Cleaning = CompactionBroker & { readonly rolls: boolean }

const cleanerRules = [
  "latest-value",
  "cleanable-range",
  "tombstones",
  "markers",
  "marker-keys",
  "producer-batch",
  "last-batch",
  "independent-replicas",
]

/** What each replica removes on its own: obsolete records, old segments and idle producers. */
export function cleanupActions(config: CompactionConfig): readonly Action<CompactedPartition>[] {
  const brokersIf = (policy: "compact" | "delete"): readonly CompactionBroker[] =>
    config.kafka.cleanupPolicy.includes(policy) ? eachBroker(config) : []
  const logsOf = (state: View): readonly CompactedLog[] => eachBroker(config).map(({ broker }) => logOf(state, broker))
  return [
    action<CompactedPartition, Cleaning>("CleanLog", {
      kind: "workload",
      spends: "cleanings",
      cites: cleanerRules.map((rule) => `compaction.${rule}`),
      choices: brokersIf("compact").flatMap((one) => [false, true].map((rolls) => ({ ...one, rolls }))),
      guard: (state, choice) => !state.down.includes(choice.broker) && isWorthCleaning(config, state, choice),
      effect: (draft, choice) => changeLog(draft, choice.broker, () => runCleanerPass(config, draft, choice)),
    }),
    action<CompactedPartition, CompactionBroker>("CleanLogPartly", {
      kind: "fault",
      spends: "partialCleanings",
      cites: ["compaction.full-offset-map"],
      choices: brokersIf("compact"),
      guard: (state, { broker }) =>
        !state.down.includes(broker) && findFullMapOffset(config, logOf(state, broker)) !== undefined,
      effect: (draft, { broker }) =>
        changeLog(draft, broker, (log) =>
          runCleanerPass(config, draft, { broker, rolls: false }, findFullMapOffset(config, log)),
        ),
    }),
    action<CompactedPartition>("PassDeleteRetention", {
      kind: "workload",
      spends: "retentionPeriods",
      cites: ["compaction.tombstones"],
      guard(state) {
        // Time passes only if a tombstone or a marker waits for its delete horizon. Without `longOutages`, all replicas
        // must first have removed the records that it applies to.
        const logs = logsOf(state)
        const waiting = logs.flatMap(({ batches }) =>
          batches.filter(({ deleteHorizon = 0 }) => deleteHorizon > state.now),
        )
        return (
          waiting.length > 0 &&
          (config.kafka.longOutages || waiting.every((batch) => logs.every((log) => isDoneWith(log, batch))))
        )
      },
      effect(draft) {
        draft.now += 1
        // For the properties: the consumer has taken longer than delete.retention.ms for the records that it has not
        // read.
        if (draft.consumer) draft.history.overdue.push({ from: draft.consumer.position, to: draft.history.committed })
      },
    }),
    action<CompactedPartition, CompactionBroker>("DeleteOldSegment", {
      kind: "workload",
      spends: "retentions",
      cites: ["kafka.retention", "kafka.producer-state", "compaction.deleted-epochs"],
      choices: brokersIf("delete"),
      guard(state, { broker }) {
        const log = logOf(state, broker)
        return !state.down.includes(broker) && log.batches.length > 0 && secondSegment(log) <= log.highWatermark
      },
      effect(draft, { broker }) {
        const start = secondSegment(logOf(draft, broker))
        changeLog(draft, broker, (log) => deleteSegmentsBelow(log, start, config))
        draft.history.deletedBelow = Math.max(draft.history.deletedBelow, Math.min(start, draft.history.committed))
      },
    }),
    action<CompactedPartition, CompactionProducer>("ExpireProducer", {
      kind: "fault",
      spends: "producerExpiries",
      cites: ["compaction.producer-expiry"],
      choices: eachProducer(config, "idempotent", "transactional"),
      guard: (state, { producer }) => isIdle(logOf(state), producer),
      effect(draft, { producer }) {
        for (const { broker } of eachBroker(config)) changeLog(draft, broker, (log) => withoutIdle(log, producer))
        delete draft.history.lastSent[producer]
      },
    }),
  ]
}

const secondSegment = ({ batches, end }: CompactedLog): number => batches[1]?.first ?? end

/** The base offset of the first segment that the cleaner must leave alone. */
function findPassEnd({ compaction }: CompactionConfig, log: CompactedLog, rolls = false): number {
  const limit = cleanableEnd(compaction, { highWatermark: log.highWatermark, firstUnstable: firstUnstable(log) })
  if (rolls && limit === log.end) return limit
  return log.batches.findLast(({ first }) => first <= limit)?.first ?? 0
}

/**
 * Whether a pass would do anything. `dirtyFrom` is where the last pass has ended, and Kafka picks only a log with dirty
 * records beyond that. The model also repeats a pass without any if that changes a batch. This stands for a pass whose
 * dirty records have other keys, which the model leaves out.
 */
function isWorthCleaning(config: CompactionConfig, state: View, cleaning: Cleaning): boolean {
  const log = logOf(state, cleaning.broker)
  const end = findPassEnd(config, log, cleaning.rolls)
  if (cleaning.rolls && end < log.end) return false
  if (end !== log.dirtyFrom || end === log.start) return end > log.dirtyFrom
  const { batches } = runCleanerPass(config, state, cleaning)
  return log.batches.some((batch, at) => batch !== batches[at])
}

/**
 * Where the offset map is full in a partial pass, or undefined if no such pass is possible. The dirty batches then
 * share one segment, and the map has room for the keys of one batch.
 */
function findFullMapOffset(config: CompactionConfig, log: CompactedLog): number | undefined {
  const [, second] = listMappedBatches(log)
  return second && second.first < findPassEnd(config, log) ? second.first : undefined
}

/** The dirty batches whose keys go into the offset map. */
export function listMappedBatches(log: CompactedLog): readonly KeyedBatch[] {
  const scan = new TransactionScan(producersOf(log).aborted)
  const mapped = log.batches.filter((batch) => !scan.isObsolete(batch) && !batch.marker && batch.records.length > 0)
  return mapped.filter(({ first }) => first >= log.dirtyFrom)
}

/**
 * The broker's log after one pass. `mapEnd` is set for a partial pass. The producer snapshot moves to the end of the
 * pass, because the producer state can no longer be replayed from the removed batches.
 */
function runCleanerPass(
  config: CompactionConfig,
  state: View,
  { broker, rolls }: Cleaning,
  mapEnd?: number,
): CompactedLog {
  const { now } = state
  const log = logOf(state, broker)
  const end = findPassEnd(config, log, rolls)
  const dirtyFrom = mapEnd ?? end
  const logs = (): readonly CompactedLog[] =>
    eachBroker(config).map((one) => (one.broker === broker ? { ...log, dirtyFrom } : logOf(state, one.broker)))
  // The fix only waits for the others. It must not hide a cleaner that removes a marker too early by itself.
  const waits = (batch: KeyedBatch): boolean =>
    config.compaction.replicas === "coordinated" &&
    !hasDataOf(log, batch) &&
    !logs().every((one) => isDoneWith(one, batch))
  const horizonFor = (batch: KeyedBatch): number | undefined => (waits(batch) ? undefined : now + 1)
  const offsets = { dirtyFrom: log.dirtyFrom, end, mapEnd: dirtyFrom, highWatermark: log.highWatermark }
  const pass = { ...producersOf(log), ...offsets, now, horizonFor }
  const { batches, aborted } = cleanBatches(config.compaction, log.batches, pass)
  const before = snapshotAt(log, end)
  const snapshot = { ...before, aborted: aborted.filter(({ last }) => last < before.offset) }
  return { ...log, batches, dirtyFrom, snapshot }
}

/** Whether a replica has removed all records that a tombstone or a marker applies to. */
const isDoneWith = (log: CompactedLog, batch: KeyedBatch): boolean =>
  log.dirtyFrom > batch.last && !hasDataOf(log, batch)

/** Whether a batch is a marker, and a log has a batch of its transaction. */
function hasDataOf({ batches }: CompactedLog, { last, marker, producer }: KeyedBatch): boolean {
  const previous = marker && batches.findLast((one) => one.last < last && one.producer?.id === producer?.id)
  return previous !== undefined && previous.marker === undefined
}

/** A producer with an open transaction never expires (ProducerStateManager.isProducerExpired). */
const isIdle = (log: CompactedLog, producer: number): boolean =>
  producersOf(log).producers[producer]?.openFrom === null &&
  log.batches.every((batch) => batch.last < log.highWatermark || batch.producer?.id !== `${producer}`)

function withoutIdle(log: CompactedLog, producer: number): CompactedLog {
  if (!isIdle(log, producer)) return log
  const snapshot = snapshotAt(log, log.highWatermark)
  const { [producer]: _, ...producers } = snapshot.producers
  return { ...log, snapshot: { ...snapshot, producers } }
}
