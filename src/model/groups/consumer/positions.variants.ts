import type { ConsumerView } from "./process.ts"

/** KAFKA-5154: a consumer keeps the positions of revoked partitions until its next assignment. */
export const keepsPositions = ({ rules }: ConsumerView): boolean => rules.rejoinEnds === "atJoin"

/** KAFKA-8487: a consumer commits while it waits for its assignment. */
export const commitsWhileSyncing = ({ own, rules }: ConsumerView): boolean =>
  own.phase === "syncing" && rules.refusedCommit === "resets"

/** A mutant: a consumer treats a failed OffsetFetch as one that found no offset. */
export const resetsAfterFailure = ({ rules }: ConsumerView): boolean => rules.failedOffsetFetch === "resets"
