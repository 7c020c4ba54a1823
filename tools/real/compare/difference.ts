// Compares what Kafka and the model show of one topic after a round. A "side" is one of the two.

import { changedFields, ofTopic } from "../../../src/driver/instance/changes.ts"
import type { PartitionView, RecordedRound } from "../../../src/driver/instance/recording.ts"
import { sameData } from "../../../src/engine/data.ts"

/** What one side shows of one topic after a round. */
export interface TopicObservation {
  readonly answer?: string | undefined
  /** Undefined if the topic does not exist. */
  readonly partitions?: readonly PartitionView[] | undefined
  readonly controller?: number | undefined
  readonly lockedOut: readonly number[]
}

/** How two sides differ. A difference in state hides one in the response, and that hides one in leader epochs. */
export interface ObservationMismatch {
  readonly kind: "state" | "answer" | "epoch"
  /**
   * Fields of a partition, or `exists`, `partitions`, `controller`, `lockedOut`, `answer`. `event`: the model cannot
   * follow.
   */
  readonly fields: readonly string[]
}

/** A round after which the model of a topic differs from Kafka. */
export interface LockstepDifference extends ObservationMismatch {
  /** Null if Kafka has locked a broker out, and the model of no topic does. */
  readonly topic: string | null
  /** The index of the round. */
  readonly round: number
  /** Such as `reassign`, `kill`, `kill quorum`, or `nothing` if the round had no event for the topic. */
  readonly event: string
  readonly real: TopicObservation
  readonly model: TopicObservation
  /** The rounds up to here, with only this topic. */
  readonly timeline: readonly RecordedRound[]
}

export const observeTopic = (
  { answers, topics, controller, lockedOut = [] }: RecordedRound,
  topic: string,
): TopicObservation => ({
  answer: ofTopic(answers, topic),
  partitions: ofTopic(topics, topic),
  controller,
  lockedOut,
})

export function eventName({ server, requests }: RecordedRound, topic: string): string {
  if (server === undefined) return ofTopic(requests, topic)?.is ?? "nothing"
  return server.role === "broker" ? server.is : `${server.is} quorum`
}

/**
 * How far the real leader epoch of each partition is ahead of the model's. Later rounds are compared with that lead, so
 * that one extra epoch is reported once, and not after every round.
 */
export const computeEpochLeads = (real: TopicObservation, model: TopicObservation): readonly number[] =>
  real.partitions?.map(({ epoch }, index) => epoch - (model.partitions?.[index]?.epoch ?? 0)) ?? []

/** `leads` are the `computeEpochLeads` of the round before. */
export function findMismatch(
  real: TopicObservation,
  model: TopicObservation,
  leads: readonly number[] = [],
): ObservationMismatch | undefined {
  const fields = diffState(real, model)
  if (fields.length > 0) return { kind: "state", fields }
  if (real.answer !== model.answer) return { kind: "answer", fields: ["answer"] }
  const isAsBefore = computeEpochLeads(real, model).every((lead, index) => lead === (leads[index] ?? 0))
  return isAsBefore ? undefined : { kind: "epoch", fields: ["epoch"] }
}

const diffState = (real: TopicObservation, model: TopicObservation): readonly string[] => [
  ...diffPartitions(real.partitions, model.partitions),
  ...(real.controller === model.controller ? [] : ["controller"]),
  ...(sameData(real.lockedOut, model.lockedOut) ? [] : ["lockedOut"]),
]

function diffPartitions(
  real: TopicObservation["partitions"],
  model: TopicObservation["partitions"],
): readonly string[] {
  if (real === undefined || model === undefined) return real === model ? [] : ["exists"]
  if (real.length !== model.length) return ["partitions"]
  const fields = real.flatMap((view, index) => changedFields(view, model[index] ?? view))
  return [...new Set(fields)].filter((field) => field !== "epoch")
}

/** Differences with the same signature probably have the same cause. */
export function signatureOf({ kind, event, fields, real, model }: LockstepDifference): string {
  const answers = real.answer === model.answer ? "" : ` (Kafka ${real.answer}, model ${model.answer})`
  return `${kind} after ${event}${kind === "state" ? `: ${fields.join(", ")}` : ""}${answers}`
}

/**
 * The events of servers and the requests for one topic, with what they showed of that topic. The last round always
 * stays.
 */
export function extractTimeline(rounds: readonly RecordedRound[], topic: string): readonly RecordedRound[] {
  const only = <T>(byTopic: Readonly<Record<string, T>>): Readonly<Record<string, T>> =>
    Object.fromEntries(Object.entries(byTopic).filter(([name]) => name === topic))
  return rounds
    .filter((round, index) => eventName(round, topic) !== "nothing" || index === rounds.length - 1)
    .map((round): RecordedRound => {
      const topics = round.topics && { topics: only(round.topics) }
      if (round.server !== undefined) return { ...round, ...topics }
      return { ...round, ...topics, requests: only(round.requests), answers: only(round.answers ?? {}) }
    })
}
