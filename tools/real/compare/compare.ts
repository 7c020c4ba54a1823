// Compares a recording of real Kafka with the model, and lists the rounds after which they differ.

import type { RuleSelection } from "../../../src/driver/instance/instance.ts"
import type { KafkaRecording } from "../../../src/driver/instance/recording.ts"
import { type ComparisonCounts, countResults } from "./counts.ts"
import { eventName, extractTimeline, type LockstepDifference, observeTopic } from "./difference.ts"
import { followTopics, type TopicRoundResult } from "./topics.ts"

export interface CompareOptions extends RuleSelection {
  /** Selects the topics to follow. Default: all. */
  readonly topics?: (name: string) => boolean
}

export interface RecordingComparison {
  readonly counts: ComparisonCounts
  /** In the order of their rounds. */
  readonly differences: readonly LockstepDifference[]
}

/** The topics of a recording, in the order of their first requests. */
export const listTopics = (recording: KafkaRecording): readonly string[] => [
  ...new Set(recording.rounds.flatMap(({ requests = {} }) => Object.keys(requests))),
]

/**
 * Runs the model along a recording, and compares after each round. Each topic has its own model, until its state first
 * differs.
 */
export function compareRecording(
  recording: KafkaRecording,
  { topics: isWanted = () => true, ...rules }: CompareOptions = {},
): RecordingComparison {
  const all = listTopics(recording)
  const topics = all.filter(isWanted)
  const results = followTopics(recording, topics, rules)
  const ofTopics = results.flatMap((result) => findDifference(recording, result))
  const lockOuts = topics.length === all.length ? findUnexplainedLockOuts(recording, results) : []
  const differences = [...ofTopics, ...lockOuts].sort((a, b) => a.round - b.round)
  return { counts: countResults(results), differences }
}

function findDifference(
  { rounds }: KafkaRecording,
  { topic, context: { round, index }, followed }: TopicRoundResult,
): readonly LockstepDifference[] {
  if (followed?.mismatch === undefined) return []
  const { mismatch, model } = followed
  const timeline = extractTimeline(rounds.slice(0, index + 1), topic)
  return [
    {
      ...mismatch,
      topic,
      round: index,
      event: eventName(round, topic),
      real: observeTopic(round, topic),
      model,
      timeline,
    },
  ]
}

/** Reports each round in which a real broker could not register, unless the model of some topic predicts that. */
const findUnexplainedLockOuts = (
  { rounds }: KafkaRecording,
  results: readonly TopicRoundResult[],
): readonly LockstepDifference[] =>
  rounds.flatMap((round, index): readonly LockstepDifference[] => {
    const { lockedOut = [] } = round
    if (lockedOut.length === 0) return []
    const locksOut = results.flatMap(({ context, followed }) =>
      context.index === index ? (followed?.locksOut ?? []) : [],
    )
    if (lockedOut.every((broker) => locksOut.includes(broker))) return []
    const real = { lockedOut }
    const model = { lockedOut: [...new Set(locksOut)] }
    const where = { topic: null, round: index, event: eventName(round, ""), timeline: rounds.slice(0, index + 1) }
    return [{ kind: "state", fields: ["lockedOut"], real, model, ...where }]
  })
