import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import type { CachedMetadata, CachedPartition, KafkaClientState } from "../state.ts"

/** Before KIP-320 clients did not compare leader epochs. */
export const ignoresEpochs = ({ behaviour }: Kafka): boolean => behaviour.metadataEpoch === "ignored"

/** Whether topics have ids, and clients use them. In 2.8 only brokers did (KAFKA-12257). */
const usesTopicIds = ({ topicIds, clientTopicIds }: Kafka["behaviour"]): boolean =>
  topicIds === "on" && clientTopicIds === "compared"

/** Stands for the id of a topic of which a client knows only the last leader epochs. */
const forgottenId = 0

/** Without the id, a client cannot tell two topics of one name apart. */
export const ignoresTopicId = ({ behaviour }: Kafka, known: CachedPartition): boolean =>
  !usesTopicIds(behaviour) || known.topicId === forgottenId

/**
 * What a client remembers of partitions that a response does not mention: their last leader epochs. With topic ids this does not
 * matter, because it then accepts the next response in any case (Metadata.updateLatestMetadata; KAFKA-13488).
 */
export function epochsOfUnmentioned({ behaviour }: Kafka, known: CachedMetadata | null): CachedMetadata["partitions"] {
  const { metadataEpoch, lastSeenEpoch } = behaviour
  const isCompared = lastSeenEpoch === "always" || (lastSeenEpoch === "unlessNewId" && !usesTopicIds(behaviour))
  if (known === null || metadataEpoch === "ignored" || !isCompared) return {}
  return Object.fromEntries(
    Object.entries(known.partitions).map(([partition, { leaderEpoch }]) => [
      partition,
      { topicId: forgottenId, leader: null, leaderEpoch },
    ]),
  )
}

/**
 * A client failed if it kept a leader from an earlier response, and this response did not list that broker
 * (KAFKA-9261). `merged` is the client's metadata after the update. Returns true, and stores the failure in the client,
 * if the update is to be discarded.
 */
export function throwsForUnlistedLeader(
  kafka: Kafka,
  client: Draft<KafkaClientState>,
  merged: CachedMetadata,
  response: CachedMetadata,
): boolean {
  const unlisted = Object.entries(merged.partitions).find(
    ([partition, { leader, leaderEpoch }]) =>
      leader !== null &&
      leaderEpoch !== response.partitions[partition]?.leaderEpoch &&
      !response.brokers.includes(leader),
  )
  if (unlisted === undefined || kafka.behaviour.unlistedLeader !== "throws") return false
  client.failure = { partition: unlisted[0], error: "NullPointerException" }
  return true
}

/** A broker names a leader although it knows that the leader is dead. No release did. */
export const namesDeadLeaders = ({ behaviour }: Kafka): boolean => behaviour.unavailableLeader === "named"
