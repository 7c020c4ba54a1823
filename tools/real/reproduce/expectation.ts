// Computes the round that the model expects from real servers, and compares a real round with it.

import { ofTopic } from "../../../src/driver/instance/changes.ts"
import type { ActiveCut } from "../../../src/driver/instance/cuts.ts"
import type { RecordedRound } from "../../../src/driver/instance/recording.ts"
import { findLockedOut, viewPartitions } from "../../../src/driver/instance/view.ts"
import type { BrokerId, DataPlane } from "../../../src/model/broker/index.ts"
import { findMismatch, type ObservationMismatch, observeTopic, type TopicObservation } from "../compare/difference.ts"
import type { ReproductionRound } from "./plan.ts"
import type { ReleaseModel } from "./release-model.ts"

/** What a client would see of the model's cluster. It cannot read the logs of `silent` brokers. */
export function observeCluster(
  releaseModel: ReleaseModel,
  state: DataPlane,
  silent: readonly BrokerId[] = [],
  cut?: ActiveCut,
): Required<Pick<RecordedRound, "topics" | "lockedOut">> {
  const lockedOut = findLockedOut(releaseModel, state, silent, cut)
  const topics = Object.keys(releaseModel.config.kafka.topics).flatMap((topic) => {
    const views = viewPartitions(releaseModel, state, topic, [...lockedOut, ...silent])
    return views === undefined ? [] : [[topic, views] as const]
  })
  return { topics: Object.fromEntries(topics), lockedOut }
}

/** How Kafka differs from the model in one topic. */
export interface TopicDeviation extends ObservationMismatch {
  /** Empty if there is no topic. */
  readonly topic: string
  readonly real: TopicObservation
  readonly model: TopicObservation
}

/**
 * Compares a real round with the expected one. Leader epochs are left out, because the real cluster reaches the start
 * state by other steps. So is the controller, which a race decides. Without a quorum, only the responses can be
 * compared.
 */
export function findDeviations(real: ReproductionRound, expected: ReproductionRound): readonly TopicDeviation[] {
  const isDescribed = real.topics !== undefined && expected.topics !== undefined
  const seen = (round: ReproductionRound, topic: string): TopicObservation =>
    isDescribed
      ? { ...observeTopic(round, topic), answer: formatResponses(round, topic), controller: undefined }
      : { answer: formatResponses(round, topic), lockedOut: [] }
  const topics = Object.keys({ ...expected.topics, ...real.topics, ...expected.answers })
  return (topics.length > 0 ? topics : [""]).flatMap((topic) => {
    const sides = { real: seen(real, topic), model: seen(expected, topic) }
    const mismatch = findMismatch(sides.real, sides.model)
    return mismatch === undefined || mismatch.kind === "epoch" ? [] : [{ ...mismatch, topic, ...sides }]
  })
}

function formatResponses({ answers, late = {} }: ReproductionRound, topic: string): string | undefined {
  const earlier = Object.entries(late).map(([record, answer]) => `${answer} for record ${record}`)
  return [ofTopic(answers, topic) ?? [], earlier].flat().join(", ") || undefined
}
