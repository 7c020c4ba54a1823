/**
 * The leader's side of a change of the ISR: when a follower may join, what the request contains, and what the response
 * does. A leader has at most one pending change for a partition. The change stays pending until it is accepted or
 * rejected with INELIGIBLE_REPLICA; after any other error this file leaves it pending.
 */
import type { Draft } from "immer"
import { applyRule } from "../../apply-rule.ts"
import type { JoinIsrInput } from "../../rule-inputs.ts"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import type { AlterPartitionError, ControllerMessage, IsrChange } from "../messages.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName, Replica } from "../state.ts"
import { omitsBrokerEpochs } from "./follower.variants.ts"
import { advanceHighWatermark } from "./high-watermark.ts"
import {
  acceptsDeadFollowers,
  commitsAtRejection,
  joinsAtAnyFetch,
  joinsBeforeEpochStart,
  leavesHighWatermark,
} from "./isr-change.variants.ts"
import { buildLeaderInput } from "./leader-input.ts"
import type { ReplicaPair } from "./state.ts"

export type AlterPartitionResult = Extract<ControllerMessage, { kind: "AlterPartitionResponse" }>["result"]

/** A follower must have reached the high watermark and the start of the leader epoch, and be alive (Partition.isFollowerInSync). */
function isInSync(
  behaviour: BrokerBehaviour,
  known: Pick<JoinIsrInput, "fetchOffset" | "highWatermark" | "leaderEpochStartOffset">,
  isEligible: () => boolean,
): boolean {
  if (!joinsAtAnyFetch(behaviour) && known.fetchOffset < known.highWatermark) return false
  if (!joinsBeforeEpochStart(behaviour) && known.fetchOffset < known.leaderEpochStartOffset) return false
  return acceptsDeadFollowers(behaviour) || isEligible()
}

/** Whether a leader adds a follower to the ISR. No other change may be pending (Partition.needsExpandIsr). */
export function mayJoinIsr(
  kafka: Kafka,
  state: Pick<DataPlane, "brokers" | "metadata" | "replicas">,
  replica: Replica,
  { follower, leader, partition }: ReplicaPair,
): boolean {
  const { behaviour, storedIsr, replacedRules } = kafka
  const { leadership } = replica
  const fetchOffset = leadership?.followers[follower] ?? null
  if (leadership === null || leadership.isr.includes(follower) || fetchOffset === null) return false
  const isEligible = () => storedIsr.isEligible(state, leader, follower, leadership)
  const canChange = () => storedIsr.canChange(kafka, state, leader, partition, leadership)
  // Without a user's rule, the same test runs without the full input, because a step that reads less is faster.
  if (!replacedRules.joinIsr) {
    const known = { fetchOffset, highWatermark: replica.highWatermark, leaderEpochStartOffset: leadership.startOffset }
    return isInSync(behaviour, known, isEligible) && canChange()
  }
  if (!canChange()) return false
  const input = {
    ...buildLeaderInput(kafka, state, leader, partition),
    follower,
    fetchOffset,
    isEligible: isEligible(),
  }
  return applyRule(replacedRules, "joinIsr", input, (given) => isInSync(behaviour, given, () => given.isEligible))
}

/** A request for a new ISR, with what the leader knows of the partition and of its members. */
export function buildIsrChange(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  replica: Draft<Replica>,
  isr: readonly BrokerId[],
): IsrChange {
  const { topicId, leaderEpoch, partitionEpoch } = replica
  const change = { topicId, leaderEpoch, partitionEpoch, isr: [...isr] }
  if (omitsBrokerEpochs(kafka.behaviour)) return change
  const epochs = isr.flatMap((member) => {
    const epoch = member === broker ? draft.brokers[broker]?.brokerEpoch : replica.leadership?.followerEpochs?.[member]
    return epoch == null ? [] : [[member, epoch] as const]
  })
  return { ...change, brokerEpochs: Object.fromEntries(epochs) }
}

/** Whether this change is the one that the leader still waits for, in the same leader epoch and partition epoch. */
export const isPending = ({ leadership, leaderEpoch, partitionEpoch }: Replica, change: IsrChange): boolean =>
  leadership?.pending != null &&
  leaderEpoch === change.leaderEpoch &&
  partitionEpoch === change.partitionEpoch &&
  isSameIsr(leadership.pending.isr, change.isr)

/** Applies the controller's response to a change of the ISR, if that change is still the pending one. */
export function settleIsrChange(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  id: BrokerId,
  partition: PartitionName,
  change: IsrChange,
  result: AlterPartitionResult,
): void {
  const replica = draft.replicas[replicaName(id, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership || !isPending(replica, change)) return
  if ("error" in result) {
    if (result.error !== "INELIGIBLE_REPLICA") return
    leadership.pending = null
    if (commitsAtRejection(kafka.behaviour)) advanceHighWatermark(kafka, draft, id, partition)
    return
  }
  if (result.leaderEpoch !== replica.leaderEpoch || result.partitionEpoch < replica.partitionEpoch) return
  leadership.isr = [...result.isr]
  leadership.pending = null
  replica.partitionEpoch = result.partitionEpoch
  if (!leavesHighWatermark(kafka.behaviour)) advanceHighWatermark(kafka, draft, id, partition)
}

/** Whether a leader sends the same request again after this error. */
export const isRetried = (error: AlterPartitionError): boolean =>
  error === "NOT_CONTROLLER" || error === "STALE_BROKER_EPOCH"

/**
 * Whether two ISRs have the same members in the same order, as Kafka compares them
 * (LeaderAndIsr.equalsAllowStalePartitionEpoch).
 */
export const isSameIsr = (a: readonly BrokerId[], b: readonly BrokerId[]): boolean =>
  a.length === b.length && a.every((broker, index) => broker === b[index])
