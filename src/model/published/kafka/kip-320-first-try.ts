import { type Action, action, type Model } from "../../../engine/model.ts"
import { logEnd, truncateRecords } from "../../broker/replica/log.ts"
import type { PublishedConfig } from "./config.ts"
import { becomeFollower, followerFetch } from "./follower.ts"
import { leaderExpandIsr, leaderIncHighWatermark, leaderShrinkIsr } from "./leader.ts"
import { isFollowing, presumesLeadership } from "./leadership.ts"
import { createPublishedModel } from "./model.ts"
import { type LeaderFollowerPair, type PublishedState, type ReplicationChoices, replicaIn } from "./state.ts"
import { hasReachedOwnEpoch, toEndOfAgreement } from "./truncation.ts"

/** Kip320FirstTry: a follower fetches at once, and truncates when a fetch shows that the logs have diverged. */
export const kip320FirstTry = (config: PublishedConfig): Model<PublishedState> =>
  createPublishedModel("kafka/published/kip-320-first-try", config, (choices) => [
    leaderExpandIsr(choices, {
      name: "LeaderExpandIsrBetterFencing",
      cites: ["published.first-try-expand-isr"],
      condition: (state, pair) =>
        isCaughtUpInEpoch(state, pair, replicaIn(state, pair.leader).highWatermark) &&
        hasReachedOwnEpoch(state, pair.leader),
    }),
    leaderShrinkIsr(choices, {
      name: "LeaderShrinkIsrBetterFencing",
      cites: ["published.first-try-shrink-isr"],
      condition: (state, pair) => !isCaughtUpInEpoch(state, pair, logEnd(replicaIn(state, pair.leader))),
    }),
    leaderIncHighWatermark(choices, {
      name: "ImprovedLeaderIncHighWatermark",
      cites: ["published.first-try-inc-high-watermark"],
      condition: (state, pair) => isCaughtUpInEpoch(state, pair, replicaIn(state, pair.leader).highWatermark + 1),
    }),
    becomeFollower(choices, { name: "BecomeFollower", cites: ["published.first-try-become-follower"] }),
    followerFetch(choices, {
      name: "FollowerFetch",
      cites: ["published.first-try-fetch"],
      mayFetch: (state, pair) => isCaughtUpInEpoch(state, pair, logEnd(replicaIn(state, pair.follower))),
    }),
    followerTruncate(choices),
  ])

/** Truncates a follower whose log is longer than the leader's, or ends in another epoch. */
const followerTruncate = ({ pairs }: ReplicationChoices): Action<PublishedState> =>
  action<PublishedState, LeaderFollowerPair>("FollowerTruncate", {
    kind: "protocol",
    cites: ["published.first-try-truncate"],
    choices: pairs,
    guard: (state, pair) =>
      presumesLeadership(state, pair.leader) && isFollowing(state, pair) && hasDiverged(state, pair),
    effect: (draft, pair) => truncateRecords(replicaIn(draft, pair.follower), toEndOfAgreement(draft, pair)),
  })

function hasDiverged(state: PublishedState, pair: LeaderFollowerPair): boolean {
  const { log: leaderLog } = replicaIn(state, pair.leader)
  const { log } = replicaIn(state, pair.follower)
  if (log.length > leaderLog.length) return true
  const last = log.length - 1
  return last >= 0 && leaderLog[last]?.epoch !== log[last]?.epoch
}

/** Whether a follower's log reaches `end`, and its last record before that is from the same epoch as the leader's. */
function isCaughtUpInEpoch(state: PublishedState, pair: LeaderFollowerPair, end: number): boolean {
  if (!presumesLeadership(state, pair.leader) || !isFollowing(state, pair)) return false
  if (end === 0) return true
  const ours = replicaIn(state, pair.leader).log[end - 1]
  const theirs = replicaIn(state, pair.follower).log[end - 1]
  return ours !== undefined && ours.epoch === theirs?.epoch
}
