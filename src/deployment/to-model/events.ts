import { isRecord } from "../../support/collections.ts"

/** An event as it was written: its name, and then its arguments. */
export type EventWords = readonly [name: string, ...args: string[]]

/**
 * The words of the events in an incident file. The cluster must be known before the events can be parsed, so this
 * accepts anything, and leaves the errors to the reader of incidents.
 */
export function listEventWords(events: unknown): readonly EventWords[] {
  const all: [string, ...string[]][] = []
  for (const text of listTexts(events)) {
    const [name, ...args] = text.split(/\s+/).filter((word) => word !== "")
    // `listTexts` splits at commas, which also separate the brokers of one event, as in `crash 1,2`. So a text that
    // begins with a number belongs to the event before it.
    if (name !== undefined && /^\d+$/.test(name)) all.at(-1)?.push(name, ...args)
    else if (name !== undefined) all.push([name, ...args])
  }
  return all
}

function listTexts(item: unknown): readonly string[] {
  if (Array.isArray(item)) return item.flatMap(listTexts)
  if (!isRecord(item)) return String(item).split(",")
  const words = item.action === undefined ? Object.entries(item) : [item.action, Object.values(Object(item.choice))]
  return [words.flat(2).join(" ")]
}

/** Whether the name of some event matches. */
export const hasEvent = (events: readonly EventWords[], name: RegExp): boolean => events.some(([one]) => name.test(one))
