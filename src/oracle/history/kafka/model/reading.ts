// The consumer's steps in the reference model of a partition (partition.ts). A fetch response must agree with a log,
// and adds what it shows to that log's entries. Each step returns the next state, or undefined if it is impossible.
//
// The state has several `logs`, because each topic deletion or unclean election adds one. For each final read, `due` is
// the length of the newest log when the read was sent, and `end` is how far its response went.

import type { ShownRecord } from "../events.ts"
import {
  type NextVisiblePartition,
  respondingLog,
  type VisibleLog,
  type VisibleLogEntry,
  type VisiblePartition,
  type VisiblePartitionRules,
} from "./state.ts"

/** What a consumer reads from an offset on. */
export interface VisibleFetch {
  readonly id: number
  readonly offset: number
  readonly records: readonly ShownRecord[]
  readonly highWatermark: number
  /** Whether every fault is over. */
  readonly isFinal: boolean
}

/** How long a log must be to give this response. A record may lie above the high watermark of its own response. */
export const lengthFor = ({ records, highWatermark }: VisibleFetch): number =>
  Math.max(highWatermark, ...records.map(([offset]) => offset + 1))

/** A broker with this log responds to a consumer. It may be late, so it may show less than the log has. */
export function read(
  state: VisiblePartition,
  { log, ...fetched }: VisibleFetch & { readonly log: number },
  rules: VisiblePartitionRules,
): NextVisiblePartition {
  const before = respondingLog(state, log)
  if (before === undefined || before.length < lengthFor(fetched)) return undefined
  const after = mergeRead(before, fetched, rules)
  if (after === undefined) return undefined
  // After a response, any log may be written or respond again, so `changed` is reset.
  const next = { ...state, logs: state.logs.with(log, after), changed: null }
  if (!fetched.isFinal || rules.uncleanElection) return next
  const end = Math.max(fetched.offset, ...fetched.records.map(([offset]) => offset + 1))
  const finalReads = state.finalReads.map((one) => (one.id === fetched.id ? { ...one, end } : one))
  return log === state.logs.length - 1 ? { ...next, finalReads } : undefined
}

/** A log with all that a read shows of it, as far as the log goes. Undefined where they differ. */
export function mergeRead(
  log: VisibleLog,
  { offset, records }: VisibleFetch,
  rules: VisiblePartitionRules,
): VisibleLog | undefined {
  const offsets = records.map(([at]) => at)
  if (!isSorted(offsets) || new Set(offsets).size < offsets.length) return undefined
  // A response begins with a whole batch, so it may begin before the offset.
  const isPassed = (at: number): boolean => at >= Math.min(offset, ...offsets) && at < Math.max(...offsets)
  const entries = log.map((entry, at) => {
    const record = records[offsets.indexOf(at)]
    if (record !== undefined) return asRecord(entry, record, rules)
    return isPassed(at) ? asGap(entry, rules) : entry
  })
  if (!entries.every((entry) => entry !== undefined)) return undefined
  return isSorted(entries.flatMap(({ epoch }) => epoch ?? [])) ? entries : undefined
}

const isSorted = (numbers: readonly number[]): boolean => numbers.every((one, at) => one >= (numbers[at - 1] ?? one))

/**
 * The entry once a read has shown this record at its offset, or undefined if they differ. An entry without a value is an
 * offset that no request of the history has written.
 */
function asRecord(
  entry: VisibleLogEntry,
  [, value, epoch]: ShownRecord,
  { otherProducers }: VisiblePartitionRules,
): VisibleLogEntry | undefined {
  const hasValue = entry.value === null ? otherProducers && !entry.isGap : entry.value === value
  const hasEpoch = epoch === undefined || entry.epoch === null || entry.epoch === epoch
  return hasValue && hasEpoch ? { ...entry, value, epoch: epoch ?? entry.epoch } : undefined
}

/** An entry that a reader does not get. Each replica compacts by itself, so another one may still show the record. */
function asGap(entry: VisibleLogEntry, { gaps, compaction }: VisiblePartitionRules): VisibleLogEntry | undefined {
  if (compaction) return entry
  return gaps && entry.value === null ? { ...entry, isGap: true } : undefined
}

/** A consumer sends a final read. All that is committed by now must be read. */
export const sendFinalRead = (state: VisiblePartition, id: number): VisiblePartition => ({
  ...state,
  finalReads: [...state.finalReads, { id, due: state.logs.at(-1)?.length ?? 0, end: null }],
})

/** The history ends. Pages and late replicas may be short, but one of the responses must have gone far enough. */
export function endHistory(state: VisiblePartition, rules: VisiblePartitionRules): NextVisiblePartition {
  const answered = state.finalReads.filter(({ end }) => end !== null)
  const reached = Math.max(0, ...answered.map(({ end }) => end ?? 0))
  const unread = state.logs.at(-1)?.slice(reached, answered.at(-1)?.due ?? 0) ?? []
  return unread.every((entry) => asGap(entry, rules) !== undefined) ? state : undefined
}
