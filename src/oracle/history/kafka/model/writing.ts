// The hidden step of the reference model (partition.ts) in which a batch is committed to a log. No line of a history
// shows this moment, so the observer tries the step whenever a response needs a longer log.
//
// The state has several `logs`, because each topic deletion or unclean election adds one. `changed` is the log that was
// written since the last response. Only that log may be written or respond next, because other writes can wait.

import {
  type NextVisiblePartition,
  respondingLog,
  type VisibleLog,
  type VisibleLogEntry,
  type VisiblePartition,
  type VisiblePartitionRules,
  type VisibleProduce,
} from "./state.ts"

/** A batch is committed at an offset of a log. Without an `id`, the offset is used in a way that the history does not show. */
export interface VisibleAppend {
  readonly id: number | null
  readonly log: number
  readonly offset: number
}

/**
 * A log grows at its end. After an unclean election, it continues from an earlier offset. Its former end stays as a log of its
 * own, since a replica that has it may lead again.
 */
export function write(
  state: VisiblePartition,
  { id, log, offset }: VisibleAppend,
  rules: VisiblePartitionRules,
): NextVisiblePartition {
  const old = respondingLog(state, log)
  if (old === undefined) return undefined
  const isAtEnd = offset === old.length
  // An unclean election can cut a log only at the start of a batch, where `place` is 0.
  if (!isAtEnd && !(rules.uncleanElection && state.changed === null && old[offset]?.place === 0)) return undefined
  const before = old.slice(0, offset)
  const entries = id === null ? unknownEntry(rules) : batchAfter(before, state, id, rules)
  if (entries === undefined) return undefined
  const changed = isAtEnd ? log : state.logs.length
  return { ...state, logs: state.logs.toSpliced(changed, 1, [...before, ...entries]), changed }
}

const unseen: VisibleLogEntry = { request: null, place: 0, value: null, isGap: false, epoch: null }

const unknownEntry = ({ gaps, otherProducers }: VisiblePartitionRules): VisibleLog | undefined =>
  gaps || otherProducers ? [unseen] : undefined

/** The records of a request, if they can follow those before. */
function batchAfter(
  before: VisibleLog,
  state: VisiblePartition,
  id: number,
  rules: VisiblePartitionRules,
): VisibleLog | undefined {
  const sent = state.sent.find((one) => one.id === id)
  if (sent === undefined) return undefined
  // Both are null until the batch is acknowledged. `newest` is the last request that had been sent by then.
  const { offset, newest, ...request } = sent
  // A leader had the batch, and all before it, when it acknowledged it. With acks=1 they are committed later, or never.
  const isAsAcknowledged =
    (offset === null || offset === before.length) &&
    (newest === null || before.every((one) => (one.request?.id ?? 0) <= newest))
  const isFirstTime = isAsAcknowledged && !isWritten(state, id)
  if (!(isFirstTime || isRetried(request, rules)) || !isInSequence(before, request, rules)) return undefined
  return request.values.map((value, place) => ({ ...unseen, request, place, value }))
}

export const isWritten = ({ logs }: VisiblePartition, id: number): boolean =>
  logs.some((log) => log.some(({ request }) => request?.id === id))

/** Whether the client may have sent the request several times. Its response is that of the last time. */
export const isRetried = ({ numbers }: VisibleProduce, { retries }: VisiblePartitionRules): boolean =>
  retries && numbers === null

/** Sequences begin at 0 again after the largest number of 31 bits. */
const sequences = 2 ** 31

/** The rule of Kafka's ProducerAppendInfo. A log takes any sequence from a producer that it does not know. */
function isInSequence(
  log: VisibleLog,
  { numbers }: VisibleProduce,
  { otherProducers }: VisiblePartitionRules,
): boolean {
  if (numbers === null) return true
  const at = log.findLastIndex(({ request }) => request?.numbers?.producer === numbers.producer)
  const last = log[at]?.request
  if (!last?.numbers) return true
  const next = numbers.epoch === last.numbers.epoch ? last.numbers.sequence + last.values.length : 0
  const missing = (numbers.sequence - next + sequences) % sequences
  // Records that the history does not show may be of the same producer.
  const unknown = log.slice(at).filter(({ request }) => otherProducers && request === null)
  return numbers.epoch >= last.numbers.epoch && missing <= unknown.length
}
