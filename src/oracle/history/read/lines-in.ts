import type { Place } from "../checker.ts"
import { type Events, newEventReader } from "./event-reader.ts"
import type { History } from "./history.ts"
import type { HistoryEvent, Line, Operation } from "./line.ts"

/** The lines of a history after its header. */
export function* linesIn<E extends HistoryEvent>(system: Events, history: History): Iterable<Line<E>> {
  const reader = newEventReader<E>(system, history)
  let isHeader = true
  for (const { data, number } of history.events()) {
    if (!isHeader) yield* reader.read(data, number)
    isHeader = false
  }
}

/** The operations at these places, in the same order. No other line is checked. */
export function operationsAt<E extends HistoryEvent>(
  system: Events,
  history: History,
  places: readonly Place[],
): readonly Operation<E>[] {
  const wanted = new Set(places.flat().filter((number) => number !== undefined))
  const found = new Map<number, unknown>()
  for (const { data, number } of history.events((number) => wanted.has(number))) {
    if (wanted.has(number)) found.set(number, data)
    if (found.size === wanted.size) break
  }
  return places.map(([from, to = from]) => {
    const reader = newEventReader<E>(system, history)
    const [request, answer] = [...new Set([from, to])].flatMap((number) => reader.read(found.get(number), number))
    return { request: request as Line<E>, answer }
  })
}
