import type { Draft } from "immer"
import { epochsFrom } from "../../../src/model/broker/decisions/leader-epochs.ts"
import { isProducerState } from "../../../src/model/broker/decisions/producer-state.ts"
import type { PartitionName } from "../../../src/model/broker/ids.ts"
import { replicaName } from "../../../src/model/broker/names.ts"
import type { Replica, ReplicaLogEntry } from "../../../src/model/broker/replica/state.ts"
import { findFirstKept, newSparseLog } from "../../../src/model/broker/sparse-log.ts"
import { compactOffsetsLog } from "../../../src/model/groups/coordinator/compaction.ts"
import { offsetsLog, type StateRecord, transactionLog } from "../../../src/model/transactions/entries.ts"
import type { ServedModel } from "./cluster.ts"

/*
 * Frees the memory of a log's prefix, and moves the entries that still matter to the end of that prefix. All later offsets stay. The
 * log of a coordinator then starts at its live records, so a follower without a disk fetches them by the model's usual rules.
 */

type Compaction = (prefix: never[]) => readonly object[]

const compactTransactionLog = (prefix: readonly StateRecord[]): readonly StateRecord[] =>
  [...new Map(prefix.map((record) => [record.id, record])).values()].filter(({ state }) => state !== null)

const compactions = new Map<PartitionName, Compaction>([
  [offsetsLog, compactOffsetsLog],
  [transactionLog, compactTransactionLog],
])

/** The end of the prefix that was cleaned last. */
const cleanedEnds = new WeakMap<Replica["log"], number>()

const directories = new WeakMap<Replica["log"], object>()

/** A key for what a server knows about a log. It outlasts restarts and cleaning, but not the loss of the log. */
export function directoryOf({ log }: Replica): object {
  const directory = directories.get(log) ?? {}
  directories.set(log, directory)
  return directory
}

/** Cleaning copies the log, which is not worth it for fewer dirty entries. */
const dirtyMin = 256

/** As with `min.cleanable.dirty.ratio`, half of a log must be dirty. So each entry is copied about once. */
function isWorthCleaning({ log }: Replica, end: number): boolean {
  if (end < dirtyMin) return false
  const dirty = end - (cleanedEnds.get(log) ?? 0)
  return dirty >= dirtyMin && 2 * dirty >= log.length - findFirstKept(log)
}

/**
 * Frees memory in all replicas of a partition. A coordinator's log is compacted at the leader, and its followers take
 * the result. Any other log only forgets the records below its log start. Call it when the partition is at rest, and
 * its coordinator has read the log.
 */
export function cleanLogs({ state, kraft }: ServedModel, partition: PartitionName): void {
  const compaction = compactions.get(partition)
  for (const broker of kraft.kafka.brokers) {
    const replica = state.replicas[replicaName(broker, partition)]
    if (replica && !compaction) forgetDeleted(replica)
    if (!replica?.leadership || !compaction) continue
    compact(replica, compaction)
    for (const other of replica.replicas) {
      const follower = state.replicas[replicaName(other, partition)]
      if (follower && replica.leadership.followers[other] === replica.log.length) cleanAlike(follower, replica)
    }
  }
}

/**
 * Replaces the entries below `end` with `kept`, which ends there, and leaves a hole before it. The log is then another
 * array, so the maps that have the log as their key are updated.
 */
function replacePrefix(replica: Draft<Replica>, end: number, kept: readonly (ReplicaLogEntry | null)[]): void {
  const directory = directoryOf(replica)
  replica.log = newSparseLog(end - kept.length, kept.concat(replica.log.slice(end)))
  directories.set(replica.log, directory)
  cleanedEnds.set(replica.log, end)
}

function compact(leader: Draft<Replica>, compaction: Compaction): void {
  const { log, logStart, highWatermark: end } = leader
  if (!isWorthCleaning(leader, end)) return
  const live = compaction(log.slice(logStart, end).map((entry) => entry?.content as never))
  const start = end - live.length
  cleanedEnds.set(log, end)
  if (start <= logStart) return
  const kept = live.map((one, at) => ({
    epoch: (log[start + at] as ReplicaLogEntry).epoch,
    value: 0,
    content: Object.freeze(one),
  }))
  replacePrefix(leader, end, kept)
  leader.logStart = start
  leader.epochs = epochsFrom(leader.epochs, start)
}

/** A follower that has caught up takes its leader's result, so that both have the same entry at each offset. */
function cleanAlike(follower: Draft<Replica>, { log, logStart, epochs, leaderEpoch, highWatermark }: Replica): void {
  if (follower.leaderEpoch !== leaderEpoch || follower.log.length !== log.length) return
  if (follower.highWatermark !== highWatermark) return
  // The follower already has this result if it shares the leader's first entry, or if nothing was compacted.
  if (follower.logStart === logStart && (logStart === 0 || follower.log[logStart] === log[logStart])) return
  follower.log = newSparseLog(logStart, log.slice(logStart))
  follower.logStart = logStart
  follower.epochs = epochs.filter(({ startOffset }) => startOffset < log.length)
}

/**
 * Frees the entries of transactions below the log start, which retention leaves in place. It keeps those from which
 * `producerState` is computed: the last batches and the last marker of each transactional producer.
 */
function forgetDeleted(replica: Draft<Replica>): void {
  const { log, logStart } = replica
  // Records can be deleted up to the middle of a batch.
  const end = logStart === 0 ? 0 : logStart - (log[logStart]?.offsetDelta ?? 0)
  if (!isWorthCleaning(replica, end)) return
  const batches: (ReplicaLogEntry | null)[][] = []
  const counts = new Map<string, number>()
  for (let last = end - 1; log[last] !== undefined; last -= 1 + (log[last]?.offsetDelta ?? 0)) {
    const entry = log[last]
    if (entry?.content && isProducerState(counts, entry))
      batches.push(log.slice(last - (entry.offsetDelta ?? 0), last + 1))
  }
  replacePrefix(replica, end, batches.reverse().flat())
}
