// What ends the reading of a history early: a syntax error, a request to stop, or an event that is too large.

import { formatNumber } from "../../../support/text.ts"

/** Says why a text cannot be read. The caller adds the file and the line to the message. */
export class HistorySyntaxError extends Error {}

/** Ends the reading of a file, because the user or the budget says so. */
export class ReadingStoppedError extends Error {}

/** The result of work that reads a file; nothing if the reading was stopped. */
export function unlessStopped<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch (error) {
    if (error instanceof ReadingStoppedError) return undefined
    throw error
  }
}

/** `shouldStop` reads the clock, which is too slow to do for each item. */
const stopCheckInterval = 20_000

/** The items of a list. If it is long, and time is up meanwhile, this throws `ReadingStoppedError`. */
export function* iterateUntilStopped<T>(items: readonly T[], shouldStop: () => boolean): Iterable<T> {
  for (let at = 0; at < items.length; at += 1) {
    if ((at + 1) % stopCheckInterval === 0 && shouldStop()) throw new ReadingStoppedError()
    yield items[at] as T
  }
}

/** Limits of one event. They leave room for a read of a million records, and keep memory and stack from running out. */
export const limits = { characters: 64_000_000, items: 5_000_000, names: 500_000, depth: 500 } as const

export const tooLong = (): HistorySyntaxError =>
  new HistorySyntaxError(`found no end within ${formatNumber(limits.characters)} characters`)

/** How large an event is, as far as it was read. */
export interface EventSize {
  /** Its values and lists. A list in a list counts twice. */
  items: number
  /** Its maps and their keys. */
  names: number
}

/** `depth` counts the brackets that are open. */
export function checkSize({ items, names }: EventSize, depth: number): void {
  if (depth > limits.depth) throw new HistorySyntaxError(`found more than ${limits.depth} levels of nesting`)
  if (items > limits.items)
    throw new HistorySyntaxError(`found more than ${formatNumber(limits.items)} items; split a long read`)
  if (names > limits.names) throw new HistorySyntaxError(`found more than ${formatNumber(limits.names)} maps and keys`)
}
