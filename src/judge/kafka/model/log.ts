/** A record's value, or null where the record exists and nobody has shown it. */
export type Entry = string | null

/** The records of a partition by offset. They are kept in pieces, so that a step copies little of a long log. */
export interface Log {
  readonly length: number
  readonly pieces: readonly (readonly Entry[])[]
}

export const emptyLog: Log = { length: 0, pieces: [] }

const pieceLength = 256

export const entryAt = ({ pieces }: Log, offset: number): Entry | undefined =>
  pieces[Math.floor(offset / pieceLength)]?.[offset % pieceLength]

export function withEntry({ length, pieces }: Log, offset: number, entry: Entry): Log {
  const at = Math.floor(offset / pieceLength)
  const piece = (pieces[at] ?? []).with(offset % pieceLength, entry)
  return { length, pieces: pieces.with(at, piece) }
}

export const appended = ({ length, pieces }: Log, entry: Entry): Log => ({
  length: length + 1,
  pieces: withAnother(pieces, entry),
})

/** Adds to the last piece, or begins another one. */
export function withAnother<T>(pieces: readonly (readonly T[])[], one: T): readonly (readonly T[])[] {
  const last = pieces.at(-1)
  const isFull = last === undefined || last.length === pieceLength
  return isFull ? [...pieces, [one]] : pieces.with(-1, [...last, one])
}

/** The log without the records from this offset on. */
export function cutAt({ pieces }: Log, length: number): Log {
  const whole = pieces.slice(0, Math.floor(length / pieceLength))
  const rest = length % pieceLength
  return { length, pieces: rest === 0 ? whole : [...whole, (pieces[whole.length] ?? []).slice(0, rest)] }
}
