import type { LogOperations } from "../../../strict/kafka/operations/logs.ts"
import type { TopicOperations } from "../../../strict/kafka/operations/topics.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink } from "../link.ts"
import { createFetchCalls } from "./fetch.ts"
import { createSessionCalls, createWaitingCalls } from "./following.ts"
import { createMetadataCalls } from "./metadata.ts"
import { createOffsetCalls } from "./offsets.ts"
import { createProduceCalls } from "./produce.ts"
import { createTopicCalls } from "./topics.ts"

/** The requests about topics and their logs. */
export const createLogCalls = (link: KafkaRunLink): KafkaCalls<keyof LogOperations | keyof TopicOperations> => ({
  ...createTopicCalls(link),
  ...createMetadataCalls(link),
  ...createProduceCalls(link),
  ...createFetchCalls(link),
  ...createWaitingCalls(link),
  ...createSessionCalls(link),
  ...createOffsetCalls(link),
})
