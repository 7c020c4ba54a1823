import type { Draft } from "immer"
import { applyRule } from "../../apply-rule.ts"
import type { TruncateInput } from "../../rule-inputs.ts"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import { findTruncationPoint } from "../decisions/leader-epochs.ts"
import type { Replica } from "../state.ts"
import { trustsEpochEnd } from "./fetch-result.variants.ts"
import { alwaysTruncatesToHighWatermark, neverTruncates } from "./follower.variants.ts"
import { epochEnd, logEnd, truncate } from "./log.ts"

export type FollowerId = Pick<TruncateInput, "follower" | "partition">

/**
 * Why a follower truncates: it starts to follow in a `newLeaderEpoch`, the leader has said where an epoch ends
 * (`epochEnd`), or its fetch was `outOfRange` and the leader's log is shorter.
 */
type TruncationCause = Pick<TruncateInput, "reason"> &
  Partial<Pick<TruncateInput, "leaderEpochEnd" | "leaderLogEndOffset">>

/** `complete` is false if the follower must ask about an earlier epoch before it can fetch. */
type Truncation = ReturnType<typeof findTruncationPoint>

/**
 * A follower truncates to where its log starts to differ from the leader's, given where an epoch ends at the leader. If either
 * log lacks the epochs for that, it truncates to its high watermark. Null if it leaves its log alone.
 */
function findTruncation(behaviour: BrokerBehaviour, input: TruncateInput): Truncation | null {
  const { reason, epochs, highWatermark, logEndOffset, leaderEpochEnd, leaderLogEndOffset } = input
  const to = (offset: number): Truncation => ({ offset: Math.min(offset, logEndOffset), complete: true })
  if (reason === "outOfRange") return to(leaderLogEndOffset ?? logEndOffset)
  if (neverTruncates(behaviour)) return null
  if (reason === "newLeaderEpoch")
    return epochs.length === 0 || alwaysTruncatesToHighWatermark(behaviour) ? to(highWatermark) : null
  if (leaderEpochEnd === null) return to(highWatermark)
  if (trustsEpochEnd(behaviour)) return to(leaderEpochEnd.endOffset)
  const end = epochEnd(behaviour, { epochs, log: { length: logEndOffset } }, leaderEpochEnd.epoch)
  return findTruncationPoint({ end, logEnd: logEndOffset }, leaderEpochEnd)
}

/** Truncates a follower's log as far as the rule says. Returns whether the follower can fetch now. */
export function truncateFollower(
  { behaviour, replacedRules }: Kafka,
  replica: Draft<Replica>,
  { follower, partition }: FollowerId,
  { reason, leaderEpochEnd = null, leaderLogEndOffset = null }: TruncationCause,
): boolean {
  const input: TruncateInput = {
    partition,
    follower,
    reason,
    leaderEpoch: replica.leaderEpoch,
    logStartOffset: replica.logStart,
    logEndOffset: logEnd(replica),
    highWatermark: replica.highWatermark,
    epochs: replica.epochs.map(({ epoch, startOffset }) => ({ epoch, startOffset })),
    leaderEpochEnd: leaderEpochEnd && { ...leaderEpochEnd },
    leaderLogEndOffset,
  }
  // A user's rule returns only an offset. Whether the follower must ask again always comes from Kafka's own rule.
  const usual = findTruncation(behaviour, input)
  const offset = applyRule(
    replacedRules,
    "truncate",
    input,
    (given) => findTruncation(behaviour, given)?.offset ?? given.logEndOffset,
  )
  // A truncation to the log end still removes epochs without records.
  if (usual !== null || offset < input.logEndOffset) truncate(behaviour, replica, offset)
  return usual?.complete ?? true
}
