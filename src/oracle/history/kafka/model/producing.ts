// The producer's steps in the reference model of a partition (partition.ts): a request is sent, and is acknowledged or
// rejected. Each function returns the next state, or undefined if a correct cluster cannot give that response. The
// write itself is a hidden step, in writing.ts.
//
// `numbers` are the id, epoch and sequence of an idempotent producer. An entry's `place` is its index in its batch.
// `log` chooses one of the partition's logs, of which each topic deletion or unclean election adds one. `changed` is the
// log that was written since the last response, and the only one that may respond next (`respondingLog`).

import { sameData, toCanonicalJson } from "../../../../engine/data.ts"
import {
  type AcceptedProduce,
  type NextVisiblePartition,
  respondingLog,
  type VisibleLogEntry,
  type VisiblePartition,
  type VisiblePartitionRules,
  type VisibleProduce,
} from "./state.ts"
import { isRetried, isWritten } from "./writing.ts"

/** A producer sends a batch. Until a response says more, the batch may be written at any time, or never. */
export const send = (state: VisiblePartition, request: VisibleProduce): VisiblePartition => ({
  ...state,
  sent: [...state.sent, { ...request, offset: null, newest: null }],
})

/** A broker with this log says that it wrote a batch. The offset is null where it was not recorded. */
export interface VisibleAcknowledgement {
  readonly id: number
  readonly offset: number | null
  readonly log: number
}

/** With acks=all the batch is committed. With acks=1 some leader has it, perhaps one that was replaced. */
export function acknowledge(
  state: VisiblePartition,
  { id, offset, log }: VisibleAcknowledgement,
  rules: VisiblePartitionRules,
): NextVisiblePartition {
  const request = state.sent.find((one) => one.id === id)
  const entries = respondingLog(state, log)
  if (request === undefined || entries === undefined) return undefined
  const isNamed = (at: number): boolean => offset === null || at === offset
  if (request.acks === "all" && !entries.some((one, at) => isNamed(at) && begins(one, request))) return undefined
  if ((offset ?? 0) + request.values.length > longestLog(state, rules)) return undefined
  const isElsewhere = (one: VisibleLogEntry, at: number): boolean =>
    one.request?.id === id && one.place === 0 && !isNamed(at)
  if (!isRetried(request, rules) && state.logs.some((one) => one.some(isElsewhere))) return undefined
  // `newest` is the last request sent so far. No later one can come before this batch in the log.
  const known: AcceptedProduce = { ...request, offset, newest: state.sent.at(-1)?.id ?? id }
  return { ...state, sent: state.sent.map((one) => (one === request ? known : one)), changed: null }
}

/**
 * The greatest length that any log can have, which is the number of records that were sent. An idempotent producer's
 * retry adds none.
 */
function longestLog({ sent }: VisiblePartition, rules: VisiblePartitionRules): number {
  if (rules.gaps || rules.otherProducers || sent.some((one) => isRetried(one, rules))) return Number.POSITIVE_INFINITY
  const batches = new Map(
    sent.map(({ id, numbers, values }) => [toCanonicalJson([numbers ?? id, values.length]), values]),
  )
  return [...batches.values()].flat().length
}

/** Whether a batch begins here. A broker knows the batch of an idempotent producer by its numbers and size alone. */
export function begins({ request, place }: VisibleLogEntry, { id, numbers, values }: VisibleProduce): boolean {
  if (request === null || place > 0) return false
  return numbers === null
    ? request.id === id
    : sameData(request.numbers, numbers) && request.values.length === values.length
}

/** A broker says that this request wrote nothing. Another request may have written the same batch. */
export function reject(state: VisiblePartition, id: number, rules: VisiblePartitionRules): NextVisiblePartition {
  if (state.sent.some((one) => one.id === id && isRetried(one, rules))) return state
  return isWritten(state, id) ? undefined : { ...state, sent: state.sent.filter((one) => one.id !== id) }
}
