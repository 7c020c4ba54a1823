// Counts how much of a recording was really compared with the model, so that "no differences" has a size.

import { ofTopic } from "../../../src/driver/instance/changes.ts"
import { sameData } from "../../../src/engine/data.ts"
import type { TopicRoundResult } from "./topics.ts"

/**
 * How much a comparison has covered. An event is a request, or the event of a server for one topic that exists: the
 * kill of a broker counts once for each topic.
 */
export interface ComparisonCounts {
  readonly topics: number
  /** The events after which the state was compared. */
  readonly events: number
  /** The compared events that changed the real topic. */
  readonly changing: number
  /** The compared events, if the event of a server counts once for all topics. */
  readonly distinct: number
  /** The events of servers among `distinct`. */
  readonly ofServers: number
  /** Not compared: events of a topic after its state has differed. */
  readonly dropped: number
  /** The events of which only the response was compared, because no server could describe the real cluster. */
  readonly unseen: number
  /** How often the fair schedule differed in state or answer, and another one came closer. */
  readonly otherSchedule: number
  /** How often the fair schedule differed only in a leader epoch, and another one came closer. */
  readonly otherScheduleForEpoch: number
}

export function countResults(results: readonly TopicRoundResult[]): ComparisonCounts {
  const events = results.filter(isEvent)
  const followed = events.filter((result) => result.followed !== undefined)
  const compared = followed.filter(({ context }) => context.round.topics !== undefined)
  const ofServers = compared.filter(({ context }) => context.round.server !== undefined)
  const serverRounds = new Set(ofServers.map(({ context }) => context)).size
  const avoided = results.flatMap((result) => result.followed?.avoided ?? [])
  return {
    topics: new Set(results.map(({ topic }) => topic)).size,
    events: compared.length,
    changing: compared.filter(isChange).length,
    distinct: compared.length - ofServers.length + serverRounds,
    ofServers: serverRounds,
    dropped: events.length - followed.length,
    unseen: followed.length - compared.length,
    otherSchedule: avoided.filter((kind) => kind !== "epoch").length,
    otherScheduleForEpoch: avoided.filter((kind) => kind === "epoch").length,
  }
}

/**
 * A round is an event for a topic if it has a request for it, or if it has a server event and the topic existed before.
 */
const isEvent = ({ topic, context: { round, before } }: TopicRoundResult): boolean =>
  ofTopic<unknown>(round.requests ?? before, topic) !== undefined

const isChange = ({ topic, context: { round, before } }: TopicRoundResult): boolean =>
  !sameData(ofTopic(before, topic), ofTopic(round.topics, topic))

/** The counts of several recordings together. */
export function sumCounts(all: readonly ComparisonCounts[]): ComparisonCounts {
  const sum: Record<keyof ComparisonCounts, number> = { ...countResults([]) }
  for (const counts of all)
    for (const [key, count] of Object.entries(counts)) sum[key as keyof ComparisonCounts] += count
  return sum
}
