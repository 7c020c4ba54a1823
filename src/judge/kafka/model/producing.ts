import { entryAt } from "./log.ts"
import { canFillGaps, learned, type Next, placedAt, replaced } from "./records.ts"
import type { Acks, Partition, Promises, Sent } from "./state.ts"

export interface Produce {
  /** The number of the request, larger than those before. */
  readonly id: number
  readonly value: string
  readonly acks: Acks
  readonly sequence?: string | null
}

/** A producer sends a record, or the same record again. */
export function sends(state: Partition, { id, value, acks, sequence = null }: Produce): Partition {
  const waiting = acks === "0" ? [] : [id]
  const same = sequence === null ? undefined : state.sent.find((one) => one.sequence === sequence)
  if (same !== undefined)
    return { ...replaced(state, same, { ...same, waiting: [...same.waiting, ...waiting] }), newest: id }
  const from = state.firm
  const record = { id, value, acks, sequence, from, offset: null, waiting, mayCome: acks === "0", isPromised: false }
  return { ...state, sent: [...state.sent, record], newest: id }
}

export interface Answered {
  readonly id: number
}

const waitingFor = (state: Partition, { id }: Answered): Sent | undefined =>
  state.sent.find(({ waiting }) => waiting.includes(id))

const answered = (record: Sent, { id }: Answered): Sent => ({
  ...record,
  waiting: record.waiting.filter((one) => one !== id),
})

/** A producer learns that its record was written, and at which offset, if that was recorded. */
export function acknowledged(
  state: Partition,
  answer: Answered & { readonly offset?: number | undefined },
  promises: Promises,
): Next {
  const { offset } = answer
  const record = waitingFor(state, answer)
  if (record === undefined) return undefined
  const isFirm = record.acks === "all" && promises.acknowledgedStay
  if (offset === undefined) {
    const next = { ...answered(record, answer), isPromised: record.offset === null && isFirm }
    return withoutOldNumbers(learned(state, record, next, promises), next)
  }
  const placed = placedAt(state, record, offset, promises)
  if (placed === undefined) return undefined
  const next = { ...answered(record, answer), offset, isPromised: false }
  const after = withoutOldNumbers(learned(placed, record, next, promises), next)
  const stays = isFirm && entryAt(after.log, offset) === record.value
  const firm = stays ? { ...after, firm: Math.max(after.firm, offset + 1) } : after
  return canFillGaps(firm, promises) ? firm : undefined
}

/** Brokers know the last five batches of each producer, so that they can answer if one comes again. */
const numbersKept = 5

/** Forgets older records of the same idempotent producer that are acknowledged. */
function withoutOldNumbers(state: Partition, { sequence }: Sent): Partition {
  const producer = producerOf(sequence)
  if (producer === undefined) return state
  const done = state.sent.filter(
    (one) => one.offset !== null && one.waiting.length === 0 && producerOf(one.sequence) === producer,
  )
  if (done.length <= numbersKept) return state
  const old = done.slice(0, done.length - numbersKept)
  return { ...state, sent: state.sent.filter((one) => !old.includes(one)) }
}

/** The id and epoch, without the number of the record. */
const producerOf = (sequence: string | null): string | undefined => sequence?.slice(0, sequence.lastIndexOf(" "))

/** A producer learns that its record was not written by this request. */
export function refused(state: Partition, answer: Answered, promises: Promises): Next {
  const record = waitingFor(state, answer)
  if (record === undefined) return undefined
  const next = answered(record, answer)
  if (next.waiting.length > 0 || next.mayCome) return replaced(state, record, next)
  if (record.offset !== null && promises.onlySent) return undefined
  const without = replaced(state, record, null)
  return canFillGaps(without, promises) ? without : undefined
}

/** A producer gives up waiting. Its record may be in the log, or come later, or never. */
export function unanswered(state: Partition, answer: Answered, promises: Promises): Next {
  const record = waitingFor(state, answer)
  if (record === undefined) return undefined
  return learned(state, record, { ...answered(record, answer), mayCome: true }, promises)
}
