// Reads a history outside the main pass: either all its lines, or only the few operations that explain a violation.

import type { OperationLines } from "../checker.ts"
import { type EventSchemas, newEventReader } from "./event-reader.ts"
import type { History } from "./history.ts"
import type { HistoryEvent, HistoryLine, HistoryOperation } from "./line.ts"

/** The lines of a history after its header. */
export function* readLines<E extends HistoryEvent>(system: EventSchemas, history: History): Iterable<HistoryLine<E>> {
  const reader = newEventReader<E>(system, history)
  let isHeader = true
  for (const { data, number } of history.events()) {
    if (!isHeader) yield* reader.read(data, number)
    isHeader = false
  }
}

/** The operations at these places, in the same order. No other line is checked. */
export function operationsAt<E extends HistoryEvent>(
  system: EventSchemas,
  history: History,
  places: readonly OperationLines[],
): readonly HistoryOperation<E>[] {
  const wanted = new Set(places.flat().filter((number) => number !== undefined))
  const found = new Map<number, unknown>()
  for (const { data, number } of history.events((number) => wanted.has(number))) {
    if (wanted.has(number)) found.set(number, data)
    if (found.size === wanted.size) break
  }
  return places.map(([from, to = from]) => {
    const reader = newEventReader<E>(system, history)
    const [request, answer] = [...new Set([from, to])].flatMap((number) => reader.read(found.get(number), number))
    return { request: request as HistoryLine<E>, answer }
  })
}
