import type { RunTimelineEntry } from "../types.ts"
import { describeExit, type EventsByKind, isFatalExit, type LifecycleEventData } from "./events.ts"

/* The timeline entries that runs on Kafka and on ZooKeeper have in common. */

/** An event as a sentence on the timeline. `number` is the number of that event, by which entries are sorted. */
export type NumberedTimelineEntry = RunTimelineEntry & { readonly number: number }

export const newEntry = (
  kind: NumberedTimelineEntry["kind"],
  { at, number }: Pick<NumberedTimelineEntry, "at" | "number">,
  says: string,
  ...lanes: (string | undefined)[]
): NumberedTimelineEntry => ({
  kind,
  at,
  number,
  says,
  lanes: lanes.filter((lane) => lane !== undefined),
})

/** When instances start and end. */
export const describeInstances = ({
  start,
  exit,
  note,
}: EventsByKind<LifecycleEventData>): readonly NumberedTimelineEntry[] => [
  ...start.map((one) => ({
    ...newEntry("life", one, `${one.instance} starts`, one.instance),
    until: exit.find(({ instance }) => instance === one.instance)?.at,
  })),
  ...exit
    .filter((one) => !one.isRequested || isFatalExit(one))
    .map((one) => newEntry("error", one, describeExit(one), one.instance)),
  ...note.map((one) => newEntry("note", one, one.message, one.instance)),
]
