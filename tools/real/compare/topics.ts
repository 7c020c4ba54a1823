// Runs a separate model for each topic of a recording through all rounds, until its state first differs from Kafka's.

import type { DriverState } from "../../../src/driver/driver.ts"
import { ofTopic } from "../../../src/driver/instance/changes.ts"
import { getTopicModel, type RuleSelection, type TopicModel } from "../../../src/driver/instance/instance.ts"
import type { KafkaRecording } from "../../../src/driver/instance/recording.ts"
import { buildRoundContexts, type RecordedRoundContext } from "../../../src/driver/instance/round-contexts.ts"
import { settleWithSchedule } from "../../../src/driver/instance/schedules.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import type { TopicTracker } from "./attempt.ts"
import { computeEpochLeads, observeTopic } from "./difference.ts"
import { type FollowedRound, follow } from "./follow.ts"

/** What the model of a topic made of a round. */
export interface TopicRoundResult {
  readonly topic: string
  readonly context: RecordedRoundContext
  /** Undefined once the state has differed. */
  readonly followed: Omit<FollowedRound, "driverState"> | undefined
}

/** Follows each topic from its first request on. */
export function followTopics(
  recording: KafkaRecording,
  topics: readonly string[],
  rules: RuleSelection,
): readonly TopicRoundResult[] {
  const contexts = buildRoundContexts(recording)
  // If no server of the quorum ever fails, a model with one such server behaves like one with all of them, and is much
  // faster.
  const hasFailures = recording.rounds.some(({ server }) => server?.role === "quorum")
  const cluster = { ...recording.cluster, quorum: hasFailures ? recording.cluster.quorum : 1 }
  return [...groupBy(topics, (topic) => countPartitions(contexts, topic))].flatMap(([partitions, alike]) => {
    const firsts = alike.map((topic) => contexts.findIndex(({ round }) => ofTopic(round.requests, topic) !== undefined))
    const instance = getTopicModel(cluster, partitions, rules)
    const starts = withoutTopic(instance, contexts, Math.max(...firsts))
    return alike.flatMap((topic, at) => {
      const first = firsts[at] ?? 0
      return followRounds(
        { topic, instance, driverState: starts[first] ?? instance.atRest, leads: [] },
        contexts.slice(first),
      )
    })
  })
}

function followRounds(start: TopicTracker, contexts: readonly RecordedRoundContext[]): readonly TopicRoundResult[] {
  const { topic } = start
  let tracker: TopicTracker | undefined = start
  return contexts.map((context): TopicRoundResult => {
    if (tracker === undefined) return { topic, context, followed: undefined }
    const { driverState, ...followed } = follow(tracker, context)
    // How far Kafka's leader epochs are ahead of the model's. Carrying that over reports each extra epoch only once.
    const leads = context.round.topics
      ? computeEpochLeads(observeTopic(context.round, topic), followed.model)
      : tracker.leads
    tracker = followed.mismatch?.kind === "state" ? undefined : { ...tracker, driverState, leads }
    return { topic, context, followed }
  })
}

/**
 * The state before each round up to `last`, in a model that gets only the server events. The model of a topic starts
 * from the state before its first request.
 */
function withoutTopic(
  instance: TopicModel,
  contexts: readonly RecordedRoundContext[],
  last: number,
): readonly DriverState[] {
  let driverState = settleWithSchedule(instance, instance.atRest, { winner: contexts[0]?.winner })
  const driverStates = [driverState]
  for (const context of contexts.slice(0, last)) {
    driverState = follow({ topic: "", instance, driverState, leads: [] }, context).driverState
    driverStates.push(driverState)
  }
  return driverStates
}

const partitionsMax = 8

/** How many partitions a topic would have at most, if every request were accepted. */
function countPartitions(contexts: readonly RecordedRoundContext[], topic: string): number {
  let most = 1
  for (const { round, before } of contexts) {
    const request = ofTopic(round.requests, topic)
    if (request?.is === "create") most = Math.max(most, request.assignment.length)
    if (request?.is === "add-partition") most = Math.max(most, (ofTopic(before, topic)?.length ?? 0) + 1)
  }
  if (most <= partitionsMax) return most
  throw new QuorateError(
    "BAD_TRACE",
    `topic ${topic}: the model has at most ${partitionsMax} partitions, found ${most}`,
  )
}
