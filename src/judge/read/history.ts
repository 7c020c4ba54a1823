import { z } from "zod"
import { QuorateError } from "../../errors.ts"
import { json, parsedLines } from "./event-text.ts"
import { mistakesIn, parsedFields } from "./fields.ts"

/** A history as a list of events that can be read several times. The first event is the header. */
export interface History {
  /** The name of the file, for messages. */
  readonly name: string
  /** What the numbers of the events count: lines, or events where several can share a line. */
  readonly counts?: "lines" | "events"
  /** A history may leave out the events that are not wanted, and need not parse them. */
  events(isWanted?: (number: number) => boolean): Iterable<NumberedEvent>
  /** The number in the file, for events that were made of others. */
  originOf?(number: number): number
  /** What the events do not show of the file. It is known once all of them were read. */
  leftOut?(): readonly LeftOut[]
}

export interface NumberedEvent {
  readonly data: unknown
  readonly number: number
}

/** Something that a file has and that is not judged. */
export interface LeftOut {
  readonly what: string
  readonly why: string
}

/** The version of the format, which the header of every history names. */
const historyFormat = "quorate-history/1"

export const headerSchema = z.looseObject({
  format: z.literal(historyFormat),
  system: z.string(),
  config: z.looseObject({}).default({}),
})
export type Header = z.infer<typeof headerSchema>

/** The history that a program holds: its events as objects, or as lines of JSON. */
export const historyOf = (events: Iterable<unknown>, name = "history"): History =>
  historyOfLines(name, remembered(events))

/** The same for lines that can be read again, instead of being kept. */
export function historyOfLines(name: string, lines: () => Iterable<unknown>, syntax = json): History {
  let leftOut: readonly LeftOut[] = []
  return {
    name,
    events: () =>
      parsedLines(lines(), name, syntax, (number) => {
        leftOut = [{ what: `line ${number}`, why: "The file ends in the middle of it." }]
      }),
    leftOut: () => leftOut,
  }
}

/** A list that is read once, as far as needed, and kept. */
export function remembered<T>(some: Iterable<T>): () => Iterable<T> {
  const iterator = some[Symbol.iterator]()
  const known: T[] = []
  return function* () {
    for (let at = 0; ; at += 1) {
      if (at === known.length) {
        const next = iterator.next()
        if (next.done === true) return
        known.push(next.value)
      }
      yield known[at] as T
    }
  }
}

/** The place of an event for messages: `history.ndjson:14`. */
export const placeIn = ({ name, counts }: Pick<History, "name" | "counts">, number: number): string =>
  counts === "events" ? `${name}: event ${number}` : `${name}:${number}`

/** The refusal of a history because of one event. */
export const badHistory = (history: Pick<History, "name" | "counts">, number: number, says: string): QuorateError =>
  new QuorateError("BAD_HISTORY", `${placeIn(history, number)}: ${says}`)

/** Reads the header, which says what kind of history follows. */
export function headerOf(history: History): Header {
  for (const { data, number } of history.events()) {
    const header = parsedFields(headerSchema, data)
    if (header.success) return header.data
    throw badHistory(history, number, `expected the header of a history: ${mistakesIn(headerSchema, data)}`)
  }
  throw new QuorateError("BAD_HISTORY", `${history.name}: expected the header of a history, found nothing`)
}
