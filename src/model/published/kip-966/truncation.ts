import type { Kip966EpochEnd } from "./messages.ts"
import { type Kip966Broker, leoOf } from "./state.ts"

/**
 * Where an epoch ends in a log: the offset of the first record of a later epoch. If the log has no record of that
 * epoch, the response is about the last epoch before it. Offsets start at 1. A leader's current epoch ends at its log
 * end, even if that epoch has no record yet.
 */
export function endOfEpoch(
  { log, metadata }: Pick<Kip966Broker, "log" | "metadata">,
  epoch: number,
  role: "leader" | "follower",
): Kip966EpochEnd {
  const last = log.at(-1)
  const isPresent = role === "leader" && metadata.leaderEpoch === epoch
  if (last === undefined || last.epoch === epoch || isPresent) return { epoch, offset: leoOf({ log }) }
  const later = log.findIndex((record) => record.epoch > epoch)
  const before = log.findLast((record) => record.epoch <= epoch)
  return { epoch: before?.epoch ?? epoch, offset: later < 0 ? leoOf({ log }) : later + 1 }
}

/**
 * The part of a follower's log that its leader has too. `diverging` is the leader's response: the last epoch that both may share,
 * and where it ends in the leader's log.
 */
export function truncateLog(
  follower: Pick<Kip966Broker, "log" | "metadata">,
  diverging: Kip966EpochEnd,
): Kip966Broker["log"] {
  const own = endOfEpoch(follower, diverging.epoch, "follower")
  const end = own.epoch === diverging.epoch ? Math.min(own.offset, diverging.offset) : own.offset
  return follower.log.slice(0, end - 1)
}
