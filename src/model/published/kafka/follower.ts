import { type Action, action } from "../../../engine/model.ts"
import { logEnd, truncateRecords } from "../../broker/replica/log.ts"
import type { BrokerId } from "../../broker/state.ts"
import { applyLeaderAndIsr } from "./leadership.ts"
import { type LeaderFollowerPair, type PublishedState, type ReplicationChoices, replicaIn } from "./state.ts"

/** A replica, and the leader epoch of the LeaderAndIsr request that it receives. */
interface LeaderAndIsrDelivery {
  readonly replica: BrokerId
  readonly leaderEpoch: number
}

/** How one specification defines that a replica becomes a follower. */
interface BecomeFollowerVariant {
  readonly name: string
  readonly cites: readonly string[]
  /** Whether the leader is ready for the follower. */
  isReady?(state: PublishedState, leader: BrokerId, leaderEpoch: number): boolean
  /** The offset to truncate to. The log is not truncated if this is left out. */
  truncatesTo?(state: PublishedState, pair: LeaderFollowerPair): number
}

/**
 * A replica applies a LeaderAndIsr request from a later epoch in which another replica leads, and truncates its log in
 * the same step. `state.requests` keeps the request of every epoch, so it can arrive late or never. The action is
 * disabled if the request names no leader, or if the log would be truncated beyond its end.
 */
export function becomeFollower(
  { replicas, leaderEpochs }: ReplicationChoices,
  { name, cites, isReady, truncatesTo }: BecomeFollowerVariant,
): Action<PublishedState> {
  return action<PublishedState, LeaderAndIsrDelivery>(name, {
    kind: "protocol",
    cites: [...cites, "published.become-follower"],
    choices: replicas.flatMap((replica) => leaderEpochs.map((leaderEpoch) => ({ replica, leaderEpoch }))),
    guard(state, { replica, leaderEpoch }) {
      const follower = replicaIn(state, replica)
      if (follower.leaderEpoch >= leaderEpoch) return false
      const leader = state.requests[leaderEpoch]?.leader ?? null
      if (leader === null || leader === replica) return false
      if (isReady && !isReady(state, leader, leaderEpoch)) return false
      return truncatesTo === undefined || truncatesTo(state, { leader, follower: replica }) <= logEnd(follower)
    },
    effect(draft, { replica, leaderEpoch }) {
      const request = draft.requests[leaderEpoch]
      if (request?.leader == null) return
      const follower = replicaIn(draft, replica)
      if (truncatesTo) truncateRecords(follower, truncatesTo(draft, { leader: request.leader, follower: replica }))
      applyLeaderAndIsr(follower, leaderEpoch, request)
    },
  })
}

/** How one specification defines a follower's fetch. */
interface FetchVariant {
  readonly name: string
  readonly cites: readonly string[]
  mayFetch(state: PublishedState, pair: LeaderFollowerPair): boolean
}

/**
 * A follower appends the leader's next record to its own log, whatever the records before it, and takes over the high
 * watermark.
 */
export const followerFetch = (
  { pairs }: ReplicationChoices,
  { name, cites, mayFetch }: FetchVariant,
): Action<PublishedState> =>
  action<PublishedState, LeaderFollowerPair>(name, {
    kind: "protocol",
    cites,
    choices: pairs,
    guard: (state, pair) =>
      mayFetch(state, pair) && logEnd(replicaIn(state, pair.follower)) < logEnd(replicaIn(state, pair.leader)),
    effect(draft, pair) {
      const leader = replicaIn(draft, pair.leader)
      const follower = replicaIn(draft, pair.follower)
      const record = leader.log[logEnd(follower)]
      if (!record) return
      follower.log.push({ id: record.id, epoch: record.epoch })
      follower.highWatermark = Math.min(leader.highWatermark, logEnd(follower))
    },
  })
