// Computes and applies the changes of topics between two rounds. A recording's file stores only these changes.

import { sameData } from "../../engine/data.ts"
import type { PartitionView, RecordedRound } from "./recording.ts"

export type RecordedTopics = NonNullable<RecordedRound["topics"]>

/** For each topic that has changed: the new values of each partition, or null if the topic is gone. */
export type TopicChanges = Readonly<Record<string, readonly Partial<PartitionView>[] | null>>

/** A partition without an earlier view is stored as its differences from this one. */
const blank: PartitionView = {
  leader: null,
  epoch: 0,
  isr: [],
  replicas: [],
  adding: [],
  removing: [],
  elr: [],
  logs: {},
  end: null,
}

/** The entry of a topic, even if its name is one that every object has, such as `constructor`. */
export const ofTopic = <T>(byTopic: Readonly<Record<string, T>> | undefined, topic: string): T | undefined =>
  byTopic !== undefined && Object.hasOwn(byTopic, topic) ? byTopic[topic] : undefined

/** The fields in which two views of a partition differ. */
export const changedFields = (before: PartitionView, after: PartitionView): readonly (keyof PartitionView)[] =>
  ([...Object.keys(blank), "staleLeaders"] as (keyof PartitionView)[]).filter(
    (field) => !sameData(before[field], after[field]),
  )

export function diffTopics(before: RecordedTopics, after: RecordedTopics): TopicChanges {
  const gone = Object.keys(before).filter((topic) => ofTopic(after, topic) === undefined)
  const changed = Object.entries(after).filter(([topic, views]) => !sameData(ofTopic(before, topic), views))
  return Object.fromEntries([
    ...gone.map((topic) => [topic, null]),
    ...changed.map(([topic, views]) => [topic, views.map((view, at) => newValues(ofTopic(before, topic)?.[at], view))]),
  ])
}

const newValues = (before: PartitionView | undefined, after: PartitionView): Partial<PartitionView> =>
  Object.fromEntries(changedFields(before ?? blank, after).map((field) => [field, after[field]]))

export function applyChanges(before: RecordedTopics, changes: TopicChanges): RecordedTopics {
  const after = new Map(Object.entries(before))
  for (const [topic, partitions] of Object.entries(changes)) {
    const views = partitions?.map((values, at) => ({ ...(after.get(topic)?.[at] ?? blank), ...values }))
    if (views === undefined) after.delete(topic)
    else after.set(topic, views)
  }
  return Object.fromEntries(after)
}
