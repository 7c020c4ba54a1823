/**
 * The operations on a replica's log: appending, truncating, deleting old records, and recovering after a restart. They
 * also update what depends on the records: the leader epoch cache, the high watermark and the producer state.
 *
 * The index of an entry in `log` is its offset, so deleted records leave nulls below `logStart`. The predicates at the
 * end of the file select old behaviour, or fixes that no release has.
 */
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { BrokerBehaviour } from "../config.ts"
import { endOffsetForEpoch, epochsBefore, epochsFrom, epochsWith, recoverEpochs } from "../decisions/leader-epochs.ts"
import { keepLastBatches } from "../decisions/producer-state.ts"
import type { EpochEndOffset } from "../messages.ts"
import { newSparseLog } from "../sparse-log.ts"
import type { Replica, ReplicaLogEntry } from "../state.ts"

type SnapshotRules = Pick<BrokerBehaviour, "producerSnapshot" | "snapshotBatches" | "producer" | "pipelining">

/** The offset that the next record gets. */
export const logEnd = ({ log }: { readonly log: readonly unknown[] }): number => log.length

/**
 * Where an epoch ends in the log of a replica, or null if the log does not know. An epoch below the first known one
 * ends where that one starts.
 */
export function epochEnd(
  behaviour: Pick<BrokerBehaviour, "epochStart">,
  { epochs, log }: Pick<Replica, "epochs"> & { readonly log: { readonly length: number } },
  epoch: number,
): EpochEndOffset | null {
  return isUnknownEarlyEpoch(behaviour, epochs, epoch) ? null : endOffsetForEpoch(epochs, log.length, epoch)
}

/** Appends a record. If its epoch is new to the log, the start of that epoch is recorded too. */
export function append(replica: Draft<Replica>, entry: ReplicaLogEntry): void {
  const { epoch, value, producer, content, offsetDelta } = entry
  // Copies by spread would each get a shape of their own in V8, which makes long logs slow to read.
  const copy: Draft<ReplicaLogEntry> = offsetDelta ? { epoch, value, offsetDelta } : { epoch, value }
  if (content !== undefined) copy.content = current(content)
  else if (producer !== undefined)
    copy.producer = { id: producer.id, epoch: producer.epoch, sequence: producer.sequence }
  if (!offsetDelta && replica.epochs.at(-1)?.epoch !== epoch)
    replica.epochs = epochsWith(replica.epochs, epoch, logEnd(replica))
  replica.log.push(copy)
}

/**
 * Truncates the records from an offset on. The high watermark is lowered to that offset if it is above it
 * (UnifiedLog.truncateTo).
 */
export function truncateRecords(replica: { readonly log: unknown[]; highWatermark: number }, offset: number): void {
  replica.log.length = Math.min(replica.log.length, offset)
  replica.highWatermark = Math.min(replica.highWatermark, offset)
}

/**
 * Truncates a log and its leader epochs. Epochs that start at the new end, and so have no records, are removed as well.
 * If the offset is below the log start, the log then starts there. A log that loses all its records forgets its producers.
 */
export function truncate(
  behaviour: Pick<BrokerBehaviour, "emptyEpochs"> & SnapshotRules,
  replica: Draft<Replica>,
  offset: number,
): void {
  const end = Math.min(offset, logEnd(replica))
  if (end < logEnd(replica) || !keepsEmptyEpochs(behaviour)) replica.epochs = epochsBefore(replica.epochs, end)
  const losesRecords = end < logEnd(replica)
  const isEmptied = losesRecords && end === replica.logStart
  truncateRecords(replica, end)
  if (losesRecords) {
    delete replica.snapshotOffset
    Object.assign(replica, loadSnapshot(behaviour, replica))
  }
  if (end < replica.logStart || (isEmptied && !keepsSnapshotAtLogStart(behaviour))) delete replica.deletedBatches
  replica.logStart = Math.min(replica.logStart, end)
}

/**
 * After a restart or a truncation, a replica reads its producer state from a snapshot at its log end, which has only
 * the last batch of each producer. `snapshotOffset` records that. It is left out where it cannot matter, to save
 * states: in a log of at most one record, and unless an idempotent producer pipelines, since only that one retries an
 * earlier batch than its last.
 */
const loadSnapshot = (behaviour: SnapshotRules, replica: Pick<Replica, "log">): Pick<Replica, "snapshotOffset"> =>
  behaviour.pipelining && behaviour.producer === "idempotent" && logEnd(replica) > 1 && !snapshotsAllBatches(behaviour)
    ? { snapshotOffset: logEnd(replica) }
    : {}

/** Deletes the records below an offset that is not above the log end (UnifiedLog.maybeIncrementLogStartOffset). */
export function startLogAt(behaviour: BrokerBehaviour, replica: Draft<Replica>, offset: number): void {
  if (offset <= replica.logStart) return
  if (!forgetsProducers(behaviour)) rememberProducers(replica, offset)
  // Entries of transactions stand for the producers' snapshot and the index of aborts, which outlast the records.
  for (let at = replica.logStart; at < offset; at += 1)
    if (replica.log[at]?.content === undefined) replica.log[at] = null
  replica.logStart = offset
  replica.epochs = epochsFrom(replica.epochs, offset)
}

/**
 * A broker knows the last batches of a producer until the producer's id expires (ProducerStateManager). So before the
 * records below `end` are deleted, the last record of each batch is noted in `deletedBatches`.
 */
function rememberProducers(replica: Draft<Replica>, end: number): void {
  const deleted = replica.log.slice(replica.logStart, end).flatMap((entry, at) => {
    const offset = replica.logStart + at
    if (entry?.producer === undefined || replica.log[offset + 1]?.offsetDelta) return []
    return [{ ...entry.producer, offset, ...(entry.offsetDelta && { offsetDelta: entry.offsetDelta }) }]
  })
  if (deleted.length > 0) replica.deletedBatches = keepLastBatches([...(replica.deletedBatches ?? []), ...deleted])
}

/** Deletes all records, and starts an empty log at an offset (UnifiedLog.truncateFullyAndStartAt). */
export function restartLogAt(behaviour: BrokerBehaviour, replica: Draft<Replica>, offset: number): void {
  replica.log = newSparseLog(offset)
  replica.logStart = offset
  delete replica.deletedBatches
  delete replica.snapshotOffset
  replica.epochs = []
  replica.highWatermark = staysBelowLogStart(behaviour) ? Math.min(replica.highWatermark, offset) : offset
}

/** Sets the high watermark, but not above the log end or below the log start (UnifiedLog.updateHighWatermark). */
export function setHighWatermark(behaviour: BrokerBehaviour, replica: Draft<Replica>, highWatermark: number): void {
  const least = staysBelowLogStart(behaviour) ? 0 : replica.logStart
  replica.highWatermark = Math.max(least, Math.min(highWatermark, logEnd(replica)))
}

/**
 * A loss of power takes the last batch of a log. The file of leader epochs may be lost too, so the epochs are read
 * again from the records (LogSegment.recover).
 */
export function recoverWithoutTail(behaviour: BrokerBehaviour, replica: Draft<Replica>): void {
  truncate(behaviour, replica, Math.max(replica.logStart, logEnd(replica) - 1 - (replica.log.at(-1)?.offsetDelta ?? 0)))
  const epochs = recoverEpochs(replica.log)
  replica.epochs = skipsEpochZero(behaviour) ? epochs.filter(({ epoch }) => epoch > 0) : epochs
}

export const emptyReplica = (topicId: number): Replica => ({
  topicId,
  log: [],
  logStart: 0,
  epochs: [],
  inUse: false,
  highWatermark: 0,
  leader: null,
  leaderEpoch: -1,
  partitionEpoch: -1,
  replicas: [],
  leadership: null,
  fetcher: null,
})

/**
 * A replica after a restart of its broker. The records are unchanged, and epochs that start at the log end are removed
 * (LogLoader.load). Its role and its high watermark are unknown (`kafka.restart`). An empty log forgets its producers,
 * because snapshots up to the log start are deleted (ProducerStateManager.truncateAndReload).
 */
export const resetAfterRestart = (behaviour: SnapshotRules, replica: Replica): Replica => ({
  ...emptyReplica(replica.topicId),
  log: replica.log,
  logStart: replica.logStart,
  ...(replica.deletedBatches &&
    (logEnd(replica) > replica.logStart || keepsSnapshotAtLogStart(behaviour)) && {
      deletedBatches: replica.deletedBatches,
    }),
  ...loadSnapshot(behaviour, replica),
  epochs: epochsBefore(replica.epochs, logEnd(replica)),
  highWatermark: replica.logStart,
})

/** Before KAFKA-7415 a log did not know where an epoch before its first one ends. */
const isUnknownEarlyEpoch = (
  { epochStart }: Pick<BrokerBehaviour, "epochStart">,
  epochs: Replica["epochs"],
  epoch: number,
): boolean => epochStart === "onFirstAppend" && epochs[0] !== undefined && epoch < epochs[0].epoch

/** Before KAFKA-10706 epochs without records stayed when a log was truncated to its end. */
const keepsEmptyEpochs = ({ emptyEpochs }: Pick<BrokerBehaviour, "emptyEpochs">): boolean => emptyEpochs === "kept"

/** A fix that no release has: a log without records keeps the producer state of its log start (`forgotten-batch`). */
const keepsSnapshotAtLogStart = ({ producerSnapshot }: SnapshotRules): boolean => producerSnapshot === "copied"

/** A fix that no release has: a producer snapshot has all the batches that a replica remembers (`snapshot-duplicate`). */
const snapshotsAllBatches = ({ snapshotBatches }: SnapshotRules): boolean => snapshotBatches === "all"

/** Older brokers forgot an idempotent producer when retention had deleted its records. */
const forgetsProducers = ({ producerState }: BrokerBehaviour): boolean => producerState !== "kept"

/** Before KAFKA-9491 the high watermark could be below the log start. */
const staysBelowLogStart = ({ highWatermarkBelowLogStart }: BrokerBehaviour): boolean =>
  highWatermarkBelowLogStart === "kept"

/** Before KAFKA-10432 a recovered log lost epoch 0. */
const skipsEpochZero = ({ epochRecovery }: BrokerBehaviour): boolean => epochRecovery === "withoutEpochZero"
