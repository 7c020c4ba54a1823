/**
 * The new high watermark of a leader: the smallest log end among the leader and the followers that it waits for, but
 * never less than before. A follower whose log end is unknown (null) keeps it where it is. Undefined stands for no follower.
 * Source: Partition.maybeIncrementLeaderHW.
 */
export function computeHighWatermark(
  current: number,
  logEnd: number,
  followers: readonly (number | null | undefined)[],
): number {
  let smallest = logEnd
  for (const end of followers) {
    if (end === null) return current
    smallest = Math.min(smallest, end ?? logEnd)
  }
  return Math.max(current, smallest)
}
