import type { RunTimelineEntry } from "../types.ts"
import { type EventsOf, exitText, type LifeData } from "./events.ts"

/** An event in words. `number` is its place among the events. */
export type Entry = RunTimelineEntry & { readonly number: number }

export const entry = (
  kind: Entry["kind"],
  { at, number }: Pick<Entry, "at" | "number">,
  says: string,
  ...lanes: (string | undefined)[]
): Entry => ({
  kind,
  at,
  number,
  says,
  lanes: lanes.filter((lane) => lane !== undefined),
})

/** When instances start and end. */
export const ofInstances = ({ start, exit, note }: EventsOf<LifeData>): readonly Entry[] => [
  ...start.map((one) => ({
    ...entry("life", one, `${one.instance} starts`, one.instance),
    until: exit.find(({ instance }) => instance === one.instance)?.at,
  })),
  ...exit.filter(({ isAsked }) => !isAsked).map((one) => entry("error", one, exitText(one), one.instance)),
  ...note.map((one) => entry("note", one, one.says, one.instance)),
]
