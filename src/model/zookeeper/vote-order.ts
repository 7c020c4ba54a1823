import type { ZabVoteInput } from "../rule-inputs.ts"

/** Votes are ordered by epoch, then zxid, then server number (rule zookeeper.election-order). */
export function isLaterVote({ received, current }: ZabVoteInput): boolean {
  if (received.epoch !== current.epoch) return received.epoch > current.epoch
  return received.zxid === current.zxid ? received.leader > current.leader : received.zxid > current.zxid
}
