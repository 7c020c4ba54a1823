import type { Draft } from "immer"
import type { Retry } from "../../extension.ts"
import type { Kafka } from "../config.ts"
import type { DataPlane } from "../state.ts"
import { advanceHighWatermark } from "./high-watermark.ts"

/**
 * Each broker that acts as the partition's leader checks its high watermark and its waiting writes again. This runs
 * when an action that a user has added calls `decideAgain` for the leader.
 */
export const retryCommit = <S extends DataPlane>(kafka: Kafka): Retry<S> => ({
  isReady: () => true,
  decide(draft, partition) {
    for (const broker of kafka.brokers) advanceHighWatermark(kafka, draft as Draft<DataPlane>, broker, partition)
  },
})
