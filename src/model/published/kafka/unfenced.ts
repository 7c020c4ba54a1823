import type { Action, Model } from "../../../engine/model.ts"
import { logEnd } from "../../broker/replica/log.ts"
import type { PublishedConfig } from "./config.ts"
import { followerFetch } from "./follower.ts"
import { leaderExpandIsr, leaderIncHighWatermark, leaderShrinkIsr } from "./leader.ts"
import { isFollowing, presumesLeadership } from "./leadership.ts"
import { createPublishedModel } from "./model.ts"
import { type LeaderFollowerPair, type PublishedState, type ReplicationChoices, replicaIn } from "./state.ts"

/** Kafka before KIP-320: replicas exchange no leader epochs. These versions differ only in how a follower truncates. */
export const createUnfencedModel = (
  name: string,
  config: PublishedConfig,
  follow: (choices: ReplicationChoices) => Action<PublishedState>,
): Model<PublishedState> =>
  createPublishedModel(name, config, (choices) => [
    leaderExpandIsr(choices, {
      name: "LeaderExpandIsr",
      cites: ["published.leader-expand-isr"],
      condition: (state, pair) => isCaughtUp(state, pair, replicaIn(state, pair.leader).highWatermark),
    }),
    leaderShrinkIsr(choices, {
      name: "LeaderShrinkIsr",
      cites: ["published.leader-shrink-isr"],
      condition: (state, pair) => !isCaughtUp(state, pair, logEnd(replicaIn(state, pair.leader))),
    }),
    leaderIncHighWatermark(choices, {
      name: "LeaderIncHighWatermark",
      cites: ["published.leader-inc-high-watermark"],
      condition: (state, pair) =>
        isFollowing(state, pair) &&
        replicaIn(state, pair.leader).highWatermark < logEnd(replicaIn(state, pair.follower)),
    }),
    follow(choices),
    followerFetch(choices, {
      name: "FollowerReplicate",
      cites: ["published.follower-replicate"],
      mayFetch: (state, pair) => presumesLeadership(state, pair.leader) && isFollowing(state, pair),
    }),
  ])

/** Whether a follower's log reaches `end`, whatever its records. */
const isCaughtUp = (state: PublishedState, pair: LeaderFollowerPair, end: number): boolean =>
  isFollowing(state, pair) &&
  (end === 0 || (end <= logEnd(replicaIn(state, pair.leader)) && end <= logEnd(replicaIn(state, pair.follower))))
