import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { connected } from "../../../network/channels.ts"
import type { Kafka } from "../../config.ts"
import { isUp } from "../../liveness.ts"
import { brokerProcess, replicaName } from "../../names.ts"
import { logEnd } from "../../replica/log.ts"
import type { BrokerId, DataPlane, Leadership } from "../../state.ts"
import type { ReplicaPair } from "../participants.ts"

/**
 * A leader removes from the ISR a follower that has not caught up for `replica.lag.time.max.ms`. There is no clock. So
 * a follower that cannot fetch is removed at some point, and one that can fetch is removed only as a fault, within a
 * budget.
 */
export function shrinkIsrActions(kafka: Kafka): Action<DataPlane>[] {
  const { brokers, partitions } = kafka
  const choices: ReplicaPair[] = brokers.flatMap((leader) =>
    brokers
      .filter((follower) => follower !== leader)
      .flatMap((follower) => partitions.map((partition) => ({ leader, follower, partition }))),
  )
  const cites = [
    "kafka.isr-shrink",
    "kafka.isr-change",
    "kafka.isr-write",
    "kafka.isr-write-conflict",
    "kafka.isr-write-in-new-session",
    "kafka.removed-isr-member",
  ]

  const shrinkIsr = action<DataPlane, ReplicaPair>("ShrinkIsr", {
    kind: "protocol",
    cites,
    choices,
    guard: (state, pair) => isBehind(kafka, state, pair) && (isNoReplica(state, pair) || !canFetch(state, pair)),
    effect: (draft, pair) => removeFromIsr(kafka, draft, pair),
  })

  const shrinkIsrOfSlowFollower = action<DataPlane, ReplicaPair>("ShrinkIsrOfSlowFollower", {
    kind: "fault",
    spends: "slowFollowers",
    cites,
    choices,
    guard: (state, pair) => isBehind(kafka, state, pair) && !isNoReplica(state, pair) && canFetch(state, pair),
    effect: (draft, pair) => removeFromIsr(kafka, draft, pair),
  })

  return [shrinkIsr, shrinkIsrOfSlowFollower]
}

/** Whether a member of the ISR is behind its leader's log end, and the leader can change the ISR now. */
function isBehind(kafka: Kafka, state: Visible<DataPlane>, { leader, follower, partition }: ReplicaPair): boolean {
  const replica = state.replicas[replicaName(leader, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership?.isr.includes(follower) || !isUp(state, leader)) return false
  if (leadership.followers[follower] === logEnd(replica) && !removesSilentFollowers(kafka)) return false
  if (!kafka.storedIsr.canChange(kafka, state, leader, partition, leadership)) return false
  return !failsToShrink(kafka, leader, leadership)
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

function removeFromIsr(kafka: Kafka, draft: Draft<DataPlane>, { leader, follower, partition }: ReplicaPair): void {
  const isr = draft.replicas[replicaName(leader, partition)]?.leadership?.isr ?? []
  const remaining = isr.filter((broker) => broker !== follower)
  kafka.storedIsr.change(kafka, draft, leader, partition, remaining)
}
