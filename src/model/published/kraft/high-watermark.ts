import type { KraftConfig } from "./config.ts"
import { isQuorum } from "./quorum.ts"
import { type KraftServer, type ServerId, serverIds } from "./state.ts"

/**
 * How many records a leader commits. It commits what a quorum has if the last of these records is of its own epoch.
 * Records of earlier epochs are only committed with such a record.
 */
export function newHighWatermark(
  id: ServerId,
  { log, currentEpoch, highWatermark }: KraftServer,
  endOffset: KraftServer["endOffset"],
  config: KraftConfig,
): number {
  const isReplicated = (offset: number): boolean =>
    isQuorum(
      serverIds(config).filter((server) => server === id || (endOffset[server] ?? 0) >= offset),
      config,
    )
  const agreed = log.findLastIndex((_, index) => isReplicated(index + 1)) + 1
  return log[agreed - 1]?.epoch === currentEpoch ? agreed : highWatermark
}
