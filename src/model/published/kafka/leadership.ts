import type { Draft } from "immer"
import type { BrokerId } from "../../broker/state.ts"
import {
  type LeaderAndIsr,
  type LeaderFollowerPair,
  type PublishedReplica,
  type PublishedState,
  replicaIn,
} from "./state.ts"

/** Whether a replica believes to be the leader. */
export const presumesLeadership = (state: PublishedState, replica: BrokerId): boolean =>
  replicaIn(state, replica).leader === replica

/** Whether a replica follows this leader. */
export const isFollowing = (state: PublishedState, { leader, follower }: LeaderFollowerPair): boolean =>
  replicaIn(state, follower).leader === leader

/** Whether two replicas agree on who leads, in the same leader epoch. */
export const isFollowingEpoch = (state: PublishedState, pair: LeaderFollowerPair): boolean =>
  presumesLeadership(state, pair.leader) &&
  isFollowing(state, pair) &&
  replicaIn(state, pair.follower).leaderEpoch === replicaIn(state, pair.leader).leaderEpoch

/**
 * Whether a replica leads in the leader epoch that ZooKeeper stores (`state.quorum`). Only this replica can write the
 * ISR. A deposed leader may still believe that it leads.
 */
export const isTrueLeader = (state: PublishedState, replica: BrokerId): boolean =>
  presumesLeadership(state, replica) &&
  state.quorum.leader === replica &&
  state.quorum.leaderEpoch === replicaIn(state, replica).leaderEpoch

/** The true leader writes an ISR to ZooKeeper. It knows at once that the write has succeeded. */
export function writeIsr(draft: Draft<PublishedState>, leader: BrokerId, isr: readonly BrokerId[]): void {
  draft.quorum.isr = [...isr]
  replicaIn(draft, leader).isr = [...isr]
}

/** Applies a LeaderAndIsr request to a replica. */
export function applyLeaderAndIsr(
  replica: Draft<PublishedReplica>,
  leaderEpoch: number,
  { leader, isr }: LeaderAndIsr,
): void {
  replica.leaderEpoch = leaderEpoch
  replica.leader = leader
  replica.isr = [...isr]
}
