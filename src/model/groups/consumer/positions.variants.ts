import type { Seen } from "./process.ts"

/** KAFKA-5154: a consumer keeps the positions of revoked partitions until its next assignment. */
export const keepsPositions = ({ rules }: Seen): boolean => rules.rejoinEnds === "atJoin"

/** KAFKA-8487: a consumer commits while it waits for its assignment. */
export const commitsWhileSyncing = ({ own, rules }: Seen): boolean =>
  own.phase === "syncing" && rules.refusedCommit === "resets"

/** A mutant: a consumer treats a failed OffsetFetch as one that found no offset. */
export const resetsAfterFailure = ({ rules }: Seen): boolean => rules.failedOffsetFetch === "resets"
