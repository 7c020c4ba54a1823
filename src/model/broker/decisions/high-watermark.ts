/**
 * The new high watermark of a leader: the smallest log end among the leader and the followers that it waits for, but
 * never less than before. A follower whose log end is unknown (null) keeps it where it is.
 * Source: Partition.maybeIncrementLeaderHW.
 */
export function advancedHighWatermark(current: number, logEnd: number, followers: readonly (number | null)[]): number {
  if (followers.includes(null)) return current
  return Math.max(current, Math.min(logEnd, ...(followers as readonly number[])))
}
