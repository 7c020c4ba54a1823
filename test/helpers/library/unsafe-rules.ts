// Plausible changes of Kafka's rules, each of which loses data only in a race.

import type { Rules } from "quorate"

export const unsafeRules = {
  /** A follower that is only one record behind may join the ISR. */
  "join-one-behind": {
    joinIsr: (input, original) =>
      original({ ...input, fetchOffset: Math.min(input.fetchOffset + 1, input.logEndOffset) }),
  },
  /** The last known leader is elected when it returns, without waiting for the eligible leader replicas. */
  "last-leader-returns": {
    electLeader(input, original) {
      const { lastKnownLeader: last, activeBrokers, election } = input
      return original(input) ?? (election === "failover" && last != null && activeBrokers.includes(last) ? last : null)
    },
  },
  /** The high watermark does not wait for in-sync followers that have not fetched from a new leader yet. */
  "hw-skips-silent": {
    highWatermark(input, original) {
      const heard = (ids: readonly number[]) => ids.filter((id) => input.logEndOffsets[id] != null)
      const isr = heard(input.isr)
      if (isr.length < input.minInsyncReplicas) return original(input)
      return original({ ...input, isr, maximalIsr: heard(input.maximalIsr) })
    },
  },
  /** Only the pre-vote compares the logs. */
  "vote-trusts-pre-vote": {
    kraftVote: (input, original) =>
      original(input.isPreVote ? input : { ...input, candidateLastRecord: input.lastRecord }),
  },
} satisfies Record<string, Rules>

/** A failover elects the last active member of the ISR in place of the first. That is harmless. */
export const safeLastInIsr: Rules = {
  electLeader: (input, original) =>
    original(input.election === "failover" ? { ...input, replicas: input.replicas.toReversed() } : input),
}
