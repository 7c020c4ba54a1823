import { appended, entryAt, withAnother, withEntry } from "./log.ts"
import type { Done, Partition, Promises, Sent } from "./state.ts"

/** The next state, or undefined where the step is impossible. */
export type Next = Partition | undefined

/** Whether this record can be the one at an offset that nobody has shown yet. */
const canBeAt = ({ id, from }: Done, offset: number, by: number): boolean => id <= by && from <= offset

export const replaced = (state: Partition, before: Sent, after: Sent | null): Partition => ({
  ...state,
  sent: state.sent.flatMap((one) => (one !== before ? [one] : after === null ? [] : [after])),
})

/** Makes the log so long, with records that nobody has shown. */
export function grownTo(state: Partition, length: number): Partition {
  if (length <= state.log.length) return state
  let { log } = state
  const unseen = [...state.unseen]
  while (log.length < length) {
    unseen.push({ offset: log.length, by: state.newest })
    log = appended(log, null)
  }
  return { ...state, log, unseen }
}

/**
 * Whether the records that nobody has shown can be records that were sent. A record that can be at one of these offsets
 * can be at every later one too, so it is enough to count.
 */
export function canFillGaps(state: Partition, { onlySent, writtenOnce, noGaps }: Promises): boolean {
  const { unseen, sent } = state
  if (unseen.length === 0 || !onlySent || !noGaps) return true
  if (!writtenOnce) return unseen.every(({ offset, by }) => isAnySent(state, (one) => canBeAt(one, offset, by)))
  const homeless = sent.filter(({ offset }) => offset === null)
  return unseen.every(({ offset, by }, before) => homeless.filter((one) => canBeAt(one, offset, by)).length > before)
}

/** Whether such a record was ever sent. For partitions where records can be written twice. */
const isAnySent = ({ sent, done }: Partition, fits: (one: Done) => boolean): boolean =>
  sent.some(fits) || done.some((piece) => piece.some(fits))

/** Puts a record where a reader has shown a value. */
export function shownAt(state: Partition, offset: number, value: string, promises: Promises): Next {
  const grown = grownTo(state, offset + 1)
  const entry = entryAt(grown.log, offset)
  if (entry === value) return state
  if (entry !== null) return undefined
  const by = grown.unseen.find((one) => one.offset === offset)?.by ?? 0
  const fits = (one: Done): boolean => one.value === value && canBeAt(one, offset, by)
  const record = grown.sent.find((one) => one.offset === null && fits(one))
  const isRepeated = record === undefined && !promises.writtenOnce && isAnySent(grown, fits)
  if (record === undefined && !isRepeated && promises.onlySent) return undefined
  const filled = {
    ...grown,
    log: withEntry(grown.log, offset, value),
    unseen: grown.unseen.filter((one) => one.offset !== offset),
  }
  return record === undefined ? filled : learned(filled, record, { ...record, offset, isPromised: false }, promises)
}

/**
 * Notes what clients have learned of a record. It is forgotten once its offset is known and nothing more can be said of it.
 * A record with a number can be sent again.
 */
export function learned(state: Partition, before: Sent, after: Sent, { writtenOnce }: Promises): Partition {
  const { id, value, from, offset, waiting, sequence } = after
  if (offset === null || waiting.length > 0 || sequence !== null) return replaced(state, before, after)
  const without = replaced(state, before, null)
  return writtenOnce ? without : { ...without, done: withAnother(state.done, { id, value, from }) }
}

/** Puts a record where an answer to its producer says. */
export function placedAt(state: Partition, record: Sent, offset: number, { writtenOnce }: Promises): Next {
  if (record.offset === offset) return state
  if (offset < record.from) return undefined
  if (!writtenOnce && entryAt(state.log, offset) === record.value) return state
  const freed = record.offset === null || !writtenOnce ? state : handedOver(state, record, record.offset)
  if (freed === undefined) return undefined
  const holder = freed.sent.find((one) => one.offset === offset && one.value === record.value)
  if (holder !== undefined) return replaced(freed, holder, { ...holder, offset: null })
  const grown = grownTo(freed, offset + 1)
  const by = grown.unseen.find((one) => one.offset === offset)?.by
  if (by === undefined || record.id > by) return undefined
  return {
    ...grown,
    log: withEntry(grown.log, offset, record.value),
    unseen: grown.unseen.filter((one) => one.offset !== offset),
  }
}

/** Of two records with the same value, a reader cannot tell which one it has seen: the other one takes its place. */
function handedOver(state: Partition, record: Sent, offset: number): Next {
  const other = state.sent.find((one) => one !== record && one.value === record.value && one.from <= offset)
  return other && replaced(state, other, { ...other, offset })
}
