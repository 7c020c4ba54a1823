import type { Action } from "../../../../engine/model.ts"
import type { Kafka } from "../../config.ts"
import type { DataPlane } from "../../state.ts"
import { consumeActions } from "./consume.ts"
import { metadataActions } from "./metadata.ts"
import { offsetActions } from "./offsets.ts"
import { produceActions } from "./produce.ts"
import { timeoutActions } from "./timeouts.ts"

/** What clients request from brokers, each as a producer and a consumer. */
export const clientActions = (kafka: Kafka): Action<DataPlane>[] => [
  ...produceActions(kafka),
  ...consumeActions(kafka),
  ...offsetActions(kafka),
  ...metadataActions(kafka),
  ...timeoutActions(kafka),
]
