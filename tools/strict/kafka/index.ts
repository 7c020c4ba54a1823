import type { StrictModel } from "../core/feature.ts"
import { classicGroups } from "./groups/classic/index.ts"
import { consumerGroups } from "./groups/consumer/index.ts"
import { committedOffsets } from "./groups/offsets.ts"
import { newGroups } from "./groups/state.ts"
import { deleteRecordsFeature } from "./logs/delete-records.ts"
import { fetchFeature } from "./logs/fetch.ts"
import { metadataFeature } from "./logs/metadata.ts"
import { offsetsFeature } from "./logs/offsets.ts"
import { produceFeature } from "./logs/produce.ts"
import { createTopic } from "./logs/topic-life.ts"
import { topicsFeature } from "./logs/topics.ts"
import { idempotence } from "./producers/idempotence.ts"
import { newProducers } from "./producers/state.ts"
import { kip890Transactions, transactions } from "./producers/transactions.ts"
import type { KafkaCapabilities, StrictKafkaState } from "./state.ts"

/** A healthy Kafka cluster, as one client sees it. Each run has one topic, which begins with two partitions. */
export const kafkaModel: StrictModel<StrictKafkaState, KafkaCapabilities> = {
  title: "Kafka",
  features: [
    metadataFeature,
    topicsFeature,
    produceFeature,
    fetchFeature,
    offsetsFeature,
    deleteRecordsFeature,
    idempotence,
    transactions,
    kip890Transactions,
    committedOffsets,
    classicGroups,
    consumerGroups,
  ],
  *begin(offer) {
    const state: StrictKafkaState = {
      offer,
      partitions: undefined,
      records: 0,
      producers: newProducers(),
      groups: newGroups(),
    }
    yield* createTopic(state, 2)
    return state
  },
}
