/** What clients have learned of a leader epoch: who led, and between which offsets its records are. */
export interface Epoch {
  readonly epoch: number
  readonly leader: number | null
  readonly first: number | null
  readonly last: number | null
}

/** By epoch. */
export type Epochs = readonly Epoch[]

/**
 * Adds a record that stays. Undefined where the log would go back to an earlier epoch, which no log does.
 */
export function withRecordOf(epochs: Epochs, epoch: number, offset: number): Epochs | undefined {
  const isInOrder = epochs.every(
    (one) =>
      one.epoch === epoch ||
      one.first === null ||
      one.last === null ||
      (one.epoch < epoch ? one.last < offset : one.first > offset),
  )
  if (!isInOrder) return undefined
  return withEpoch(epochs, epoch, ({ first, last, leader }) => ({
    epoch,
    leader,
    first: Math.min(first ?? offset, offset),
    last: Math.max(last ?? offset, offset),
  }))
}

/** Notes who leads in an epoch. Undefined where another leader is known. */
export function withLeaderOf(epochs: Epochs, epoch: number, leader: number): Epochs | undefined {
  const known = epochs.find((one) => one.epoch === epoch)?.leader ?? leader
  return known === leader ? withEpoch(epochs, epoch, (one) => ({ ...one, leader })) : undefined
}

/** The epochs of a log that was cut off at this offset. */
export const cutEpochsAt = (epochs: Epochs, length: number): Epochs =>
  epochs.map((one) => {
    const { first, last } = one
    if (first === null || last === null || last < length) return one
    return first < length ? { ...one, last: length - 1 } : { ...one, first: null, last: null }
  })

function withEpoch(epochs: Epochs, epoch: number, change: (one: Epoch) => Epoch): Epochs {
  const at = epochs.findIndex((one) => one.epoch >= epoch)
  const known = epochs[at]
  if (known?.epoch === epoch) return epochs.with(at, change(known))
  return epochs.toSpliced(at === -1 ? epochs.length : at, 0, change({ epoch, leader: null, first: null, last: null }))
}
