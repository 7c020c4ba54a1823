import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { applyRule } from "../../../apply-rule.ts"
import { connected } from "../../../network/channels.ts"
import type { LeaveIsrInput } from "../../../rule-inputs.ts"
import type { Kafka } from "../../config.ts"
import { recordFailure } from "../../fault-history.ts"
import { isUp } from "../../liveness.ts"
import { brokerProcess, replicaName } from "../../names.ts"
import { buildLeaderInput } from "../../replica/leader-input.ts"
import { logEnd } from "../../replica/log.ts"
import type { ReplicaPair } from "../../replica/state.ts"
import type { BrokerId, DataPlane, Leadership } from "../../state.ts"
import { canDeliver, findMessage } from "./channels.ts"

const cites = [
  "kafka.isr-shrink",
  "kafka.isr-change",
  "kafka.isr-write",
  "kafka.isr-write-conflict",
  "kafka.isr-write-in-new-session",
  "kafka.removed-isr-member",
]

type LedPartition = Omit<ReplicaPair, "follower">

/** Followers of one leader that pass the lag limit in the same moment. */
export type LaggingFollowers = LedPartition & { readonly followers: readonly BrokerId[] }

/**
 * A leader removes from the ISR a follower that has not caught up for `replica.lag.time.max.ms`. There is no clock. So
 * a follower that cannot fetch is removed at some point, and one that can fetch is removed only as a fault, within a
 * budget. A replaced rule may remove a follower before that time, which needs no fault.
 */
export function shrinkIsrActions(kafka: Kafka): Action<DataPlane>[] {
  const { brokers, partitions } = kafka
  const choices: ReplicaPair[] = brokers.flatMap((leader) =>
    brokers
      .filter((follower) => follower !== leader)
      .flatMap((follower) => partitions.map((partition) => ({ leader, follower, partition }))),
  )

  const shrinkIsr = action<DataPlane, ReplicaPair>("ShrinkIsr", {
    kind: "protocol",
    cites,
    choices,
    guard: (state, pair) => leavesWithoutFault(kafka, state, pair),
    effect: (draft, pair) => removeWithoutFault(kafka, draft, pair, [pair.follower]),
  })

  const shrinkIsrOfSlowFollower = action<DataPlane, ReplicaPair>("ShrinkIsrOfSlowFollower", {
    kind: "fault",
    spends: "slowFollowers",
    cites,
    choices,
    guard: (state, pair) => leavesIfSlow(kafka, state, pair),
    effect: (draft, pair) => removeFromIsr(kafka, draft, pair, [pair.follower]),
  })

  return [shrinkIsr, shrinkIsrOfSlowFollower]
}

/**
 * Followers that pass the lag limit together leave in one change (Partition.maybeShrinkIsr). If the ISR then is below
 * min.insync.replicas, all of them join the ELR. Without an ELR, single changes have the same result, so this step is left out.
 */
export function shrinkIsrJointly(kafka: Kafka): Action<DataPlane> {
  const findOutOfSync = (state: Visible<DataPlane>, { leader, partition }: LedPartition): readonly BrokerId[] => {
    const isr = state.replicas[replicaName(leader, partition)]?.leadership?.isr ?? []
    const leaving: BrokerId[] = []
    for (const follower of isr)
      if (follower !== leader && leavesWithoutFault(kafka, state, { leader, follower, partition }, leaving))
        leaving.push(follower)
    return leaving
  }
  return action<DataPlane, LedPartition>("ShrinkIsrJointly", {
    kind: "protocol",
    cites,
    choices: kafka.brokers.flatMap((leader) => kafka.partitions.map((partition) => ({ leader, partition }))),
    guard: (state, led) => findOutOfSync(state, led).length > 1 && kafka.hasElr?.() === true,
    effect: (draft, led) => removeWithoutFault(kafka, draft, led, findOutOfSync(draft, led)),
  })
}

/**
 * The same removal for a caller that has a clock and names the followers whose lag time is up, whatever has held them
 * back. A search never takes this action, because it has no choices. Such a caller does not replace rules.
 */
export const removeLaggingFollowers = (kafka: Kafka): Action<DataPlane> =>
  action<DataPlane, LaggingFollowers>("RemoveLaggingFollowers", {
    kind: "fault",
    cites,
    choices: [],
    guard: (state, { followers, ...led }) =>
      followers.every((follower) => isCandidate(kafka, state, { ...led, follower })),
    effect: (draft, { followers, ...led }) => removeFromIsr(kafka, draft, led, followers),
  })

/**
 * Whether the leader removes a follower in the normal course of the protocol: because it cannot catch up, or because a
 * user's rule says so. The lag time can run out without a fault only for a follower that cannot fetch. `leaving` are
 * the followers that the same change already removes.
 */
function leavesWithoutFault(
  kafka: Kafka,
  state: Visible<DataPlane>,
  pair: ReplicaPair,
  leaving?: readonly BrokerId[],
): boolean {
  if (!isCandidate(kafka, state, pair)) return false
  if (!kafka.replacedRules.leaveIsr) return cannotCatchUp(state, pair)
  if (!canFetch(state, pair) && applyLeaveIsr(kafka, state, pair, { isLagTimeExceeded: true, leaving })) return true
  return applyLeaveIsr(kafka, state, pair, { isLagTimeExceeded: false, leaving })
}

/** Whether the leader would remove a follower that can catch up, if that follower were too slow. */
function leavesIfSlow(kafka: Kafka, state: Visible<DataPlane>, pair: ReplicaPair): boolean {
  if (!isCandidate(kafka, state, pair) || cannotCatchUp(state, pair)) return false
  return !kafka.replacedRules.leaveIsr || applyLeaveIsr(kafka, state, pair, { isLagTimeExceeded: true })
}

const cannotCatchUp = (state: Visible<DataPlane>, pair: ReplicaPair): boolean =>
  isNoReplica(state, pair) || !canFetch(state, pair)

/** Whether the leader can change the ISR now, and this member is behind its log end. A replaced rule decides on every member. */
function isCandidate(kafka: Kafka, state: Visible<DataPlane>, { leader, follower, partition }: ReplicaPair): boolean {
  const replica = state.replicas[replicaName(leader, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership?.isr.includes(follower) || !isUp(state, leader)) return false
  if (!kafka.replacedRules.leaveIsr && !isBehind(kafka, leadership.followers[follower], logEnd(replica))) return false
  if (!kafka.storedIsr.canChange(kafka, state, leader, partition, leadership)) return false
  return !failsToShrink(kafka, leader, leadership)
}

const isBehind = (kafka: Kafka, fetchOffset: number | null | undefined, logEndOffset: number): boolean =>
  fetchOffset !== logEndOffset || removesSilentFollowers(kafka)

/** Kafka's own version of the rule `leaveIsr`, which a user can replace (Partition.isFollowerOutOfSync). */
function isOutOfSync(kafka: Kafka, input: LeaveIsrInput): boolean {
  const fetchOffset = input.logEndOffsets[input.follower]
  return fetchOffset === undefined || (input.isLagTimeExceeded && isBehind(kafka, fetchOffset, input.logEndOffset))
}

function applyLeaveIsr(
  kafka: Kafka,
  state: Visible<DataPlane>,
  { leader, follower, partition }: ReplicaPair,
  { isLagTimeExceeded, leaving = [] }: { isLagTimeExceeded: boolean; leaving?: readonly BrokerId[] | undefined },
): boolean {
  const known = buildLeaderInput(kafka, state, leader, partition)
  const stays = (broker: BrokerId): boolean => !leaving.includes(broker)
  const input = {
    ...known,
    isr: known.isr.filter(stays),
    maximalIsr: known.maximalIsr.filter(stays),
    follower,
    isLagTimeExceeded,
    hasPendingFetch:
      findMessage(state, follower, leader, "Fetch", partition) !== undefined && canDeliver(state, follower, leader),
  }
  return applyRule(kafka.replacedRules, "leaveIsr", input, (given) => isOutOfSync(kafka, given))
}

/** Before KAFKA-7152 a member without any lag could leave too. */
const removesSilentFollowers = ({ behaviour }: Kafka): boolean => behaviour.isrShrink === "silent"

/** Before KAFKA-9672 a leader could remove nobody while the ISR had a member that was no replica. */
const failsToShrink = ({ behaviour }: Kafka, leader: BrokerId, leadership: Leadership): boolean =>
  behaviour.removedIsrMember === "unknown" &&
  leadership.isr.some((broker) => broker !== leader && isUnknown(leadership, broker))

/**
 * Whether a member of the ISR is no replica of the partition. A controller can leave one there during a reassignment.
 */
const isUnknown = ({ followers }: Pick<Leadership, "followers">, broker: BrokerId): boolean =>
  followers[broker] === undefined

/**
 * Whether the leader can remove a member of the ISR without waiting for it to lag, since it is no replica
 * (Partition.isFollowerOutOfSync).
 */
function isNoReplica(state: Visible<DataPlane>, { leader, follower, partition }: ReplicaPair): boolean {
  const leadership = state.replicas[replicaName(leader, partition)]?.leadership
  return leadership != null && isUnknown(leadership, follower)
}

function canFetch(state: Visible<DataPlane>, { leader, follower, partition }: ReplicaPair): boolean {
  const replica = state.replicas[replicaName(follower, partition)]
  if (replica?.leader !== leader || !isUp(state, follower)) return false
  const fetcher = replica.fetcher?.state
  return (
    fetcher !== undefined &&
    fetcher !== "fenced" &&
    fetcher !== "failed" &&
    connected(state.links, brokerProcess(leader), brokerProcess(follower))
  )
}

/**
 * Removes followers, and records as failed only those that cannot catch up. If a healthy follower that a user's rule
 * removes counted as failed, a wrong rule would cause its own exemption from the durability properties.
 */
function removeWithoutFault(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  led: LedPartition,
  followers: readonly BrokerId[],
): void {
  const failed = kafka.replacedRules.leaveIsr
    ? followers.filter((follower) => cannotCatchUp(draft, { ...led, follower }))
    : followers
  removeFromIsr(kafka, draft, led, followers, failed)
}

function removeFromIsr(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  { leader, partition }: LedPartition,
  followers: readonly BrokerId[],
  failed = followers,
): void {
  const isr = draft.replicas[replicaName(leader, partition)]?.leadership?.isr ?? []
  const remaining = isr.filter((broker) => !followers.includes(broker))
  for (const follower of failed) recordFailure(kafka, draft, follower, "other")
  kafka.storedIsr.change(kafka, draft, leader, partition, remaining)
}
