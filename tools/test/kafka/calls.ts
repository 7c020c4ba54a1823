import type { StrictResponse } from "../../strict/core/exchange.ts"
import type { StrictKafkaOperations } from "../../strict/kafka/operations/index.ts"
import { createGroupCalls } from "./groups/index.ts"
import type { KafkaRunLink } from "./link.ts"
import { createLogCalls } from "./logs/index.ts"
import { createProducerCalls } from "./producers/index.ts"

/** Turns requests of the model into requests of the protocol, and their responses back. */
export type KafkaCalls<Names extends keyof StrictKafkaOperations = keyof StrictKafkaOperations> = {
  readonly [f in Names]: (
    request: StrictKafkaOperations[f]["request"],
  ) => Promise<StrictResponse<StrictKafkaOperations[f]["answer"]>>
}

/** All requests of one run. */
export function createCalls(link: KafkaRunLink): KafkaCalls {
  return { ...createLogCalls(link), ...createProducerCalls(link), ...createGroupCalls(link) }
}
