// Rows pass between threads, so a number must stand for the same value in all of them. A thread that meets a new value
// takes the lock of a shared log, adopts what the others have added, and only then appends its own value as text.

import { QuorateError } from "../../../support/errors.ts"
import type { ComponentCatalogue, NumberSync } from "../../memo/catalogue.ts"
import { decodeText, encodeText, type SharedLog } from "./shared-log.ts"
import { decodeValue, encodeValue } from "./value-text.ts"

/** Marks a log entry for a new component. In the entry for a new value, the slot stands in its place. */
const component = -1

/**
 * Gives components and values the same numbers in all threads. New ones go to a log that all threads read in the same
 * order.
 */
export interface SharedNumbers {
  /** Adds the components and values that other threads have logged. */
  catchUp(): void
}

export function shareNumbers<S extends object>(catalogue: ComponentCatalogue<S>, log: SharedLog): SharedNumbers {
  let read = 0

  function catchUp(): void {
    const end = log.length()
    while (read < end) {
      const first = log.at(read)
      const { text, end: next } = decodeText(log, read + 1)
      if (first === component) catalogue.adopt.component(JSON.parse(text) as readonly string[])
      else catalogue.adopt.value(first, decodeValue(text))
      read = next
    }
  }

  function write(first: number, text: string): void {
    const words = [first, ...encodeText(text)]
    if (!log.append(words))
      throw new QuorateError(
        "MEMORY",
        "the states have more different values than several threads can share. Use one thread",
      )
    read += words.length
  }

  const sync: NumberSync = {
    exclusively: (work) =>
      log.exclusively(() => {
        catchUp()
        return work()
      }),
    announceComponent: (path) => write(component, JSON.stringify(path)),
    announceValue: (slot, value) => write(slot, encodeValue(value)),
  }
  catalogue.synchronise(sync)
  return { catchUp }
}
