import { logEnd } from "../../broker/replica/log.ts"
import { type LeaderFollowerPair, type PublishedLogEntry, type PublishedState, replicaIn } from "./state.ts"

/**
 * The offset at which an epoch ends in a log, or null if the log does not show it. Unlike `endOffsetForEpoch` of the
 * cluster model, this looks through the whole log. In these specifications a later epoch can come before an earlier
 * one, which a list of epoch starts cannot show.
 */
export function epochEnd(log: readonly PublishedLogEntry[], epoch: number): number | null {
  if (log.at(-1)?.epoch === epoch) return log.length
  const later = log.findIndex((entry) => entry.epoch > epoch)
  return later < 0 ? null : later
}

/**
 * The offset after the last record that two logs have in common at the same place. It is 0 if there is none. Earlier
 * records may differ.
 */
export function endOfAgreement(log: readonly PublishedLogEntry[], other: readonly PublishedLogEntry[]): number {
  const last = log.findLastIndex((entry, offset) => isSameEntry(entry, other[offset]))
  return last + 1
}

/** Whether both entries exist and are the same record. */
export const isSameEntry = (a: PublishedLogEntry | undefined, b: PublishedLogEntry | undefined): boolean =>
  a !== undefined && b !== undefined && a.id === b.id && a.epoch === b.epoch

/** Before KIP-101: the follower's own high watermark. */
export const toOwnHighWatermark = (state: PublishedState, { follower }: LeaderFollowerPair): number =>
  replicaIn(state, follower).highWatermark

/** KIP-101: where the follower's last epoch ends at the leader, or the high watermark if the leader does not know. */
export function toEndOfLastEpoch(state: PublishedState, pair: LeaderFollowerPair): number {
  const follower = replicaIn(state, pair.follower)
  const last = follower.log.at(-1)
  if (last === undefined) return 0
  return epochEnd(replicaIn(state, pair.leader).log, last.epoch) ?? toOwnHighWatermark(state, pair)
}

/** KIP-279 and KIP-320: the end of the last record that both logs have in common. */
export const toEndOfAgreement = (state: PublishedState, { leader, follower }: LeaderFollowerPair): number =>
  endOfAgreement(replicaIn(state, follower).log, replicaIn(state, leader).log)

/**
 * Whether a leader's high watermark has reached the records of its own epoch, or the log end. Then everything that
 * earlier leaders committed is below it.
 */
export function hasReachedOwnEpoch(state: PublishedState, leader: LeaderFollowerPair["leader"]): boolean {
  const replica = replicaIn(state, leader)
  const { log, highWatermark } = replica
  return highWatermark === logEnd(replica) || log[highWatermark]?.epoch === replica.leaderEpoch
}
