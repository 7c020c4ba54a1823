/**
 * When a leader responds to produce requests with acks=all, which wait in `leadership.waiting`. Each acknowledgement is
 * also written to `history`, together with whether enough replicas really had the record, for the durability
 * properties.
 */
import type { Draft } from "immer"
import { applyRule } from "../../apply-rule.ts"
import { send } from "../../network/channels.ts"
import type { AcknowledgeInput } from "../../rule-inputs.ts"
import type { AcknowledgeResult } from "../../rules.ts"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import { recordKey } from "../fault-history.ts"
import type { ProduceError } from "../messages.ts"
import { brokerProcess, replicaName } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName, Replica, WaitingProduce } from "../state.ts"
import { findCommitAfterLoss } from "./after-loss.ts"
import { ignoresMinInsyncReplicas } from "./leader.variants.ts"
import { buildLeaderInput, maximalIsr, requiredReplicas } from "./leader-input.ts"

/**
 * A produce request with acks=all waits until the high watermark has passed its record. It succeeds only if the ISR still has
 * enough members (Partition.checkEnoughReplicasReachOffset).
 */
function decideResponse(
  behaviour: BrokerBehaviour,
  input: Pick<AcknowledgeInput, "offset" | "highWatermark" | "maximalIsr" | "minInsyncReplicas">,
): AcknowledgeResult {
  const { offset, highWatermark, minInsyncReplicas } = input
  if (offset >= highWatermark) return "wait"
  return ignoresMinInsyncReplicas(behaviour) || input.maximalIsr.length >= minInsyncReplicas ? "acknowledge" : "reject"
}

/** Responds to the produce requests with acks=all that need not wait any longer. */
export function completeWaitingProduces(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
): void {
  const { behaviour, replacedRules } = kafka
  const replica = draft.replicas[replicaName(broker, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership) return
  // A shortcut: by Kafka's rule, no request at or above the high watermark is complete. A user's rule is always asked.
  if (!leadership.waiting.some(({ offset }) => replacedRules.acknowledge || offset < replica.highWatermark)) return
  const { highWatermark } = replica
  const minInsyncReplicas = requiredReplicas(kafka, draft, broker, partition)
  // Only a user's rule needs the whole input, which is slow to build.
  const known = replacedRules.acknowledge && buildLeaderInput(kafka, draft, broker, partition)
  const waiting: WaitingProduce[] = []
  for (const produce of leadership.waiting) {
    const { offset } = produce
    const result = known
      ? applyRule(replacedRules, "acknowledge", { offset, ...known }, (given) => decideResponse(behaviour, given))
      : decideResponse(behaviour, { offset, highWatermark, maximalIsr: maximalIsr(leadership), minInsyncReplicas })
    if (result === "wait") waiting.push(produce)
    else
      sendResponse(draft, broker, partition, produce, result === "reject" ? "NOT_ENOUGH_REPLICAS_AFTER_APPEND" : null)
    if (result === "acknowledge" && !kafka.isServed)
      recordAcknowledgement(draft, partition, replica, produce, minInsyncReplicas)
  }
  if (waiting.length < leadership.waiting.length) leadership.waiting = waiting
}

/** Refuses the produce requests that wait at a replica when it stops being the leader. */
export function rejectWaitingProduces(draft: Draft<DataPlane>, broker: BrokerId, partition: PartitionName): void {
  const waiting = draft.replicas[replicaName(broker, partition)]?.leadership?.waiting ?? []
  for (const produce of waiting) sendResponse(draft, broker, partition, produce, "NOT_LEADER")
}

function sendResponse(
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
  produce: WaitingProduce,
  error: ProduceError | null,
): void {
  const { client, value } = produce
  send(draft.clientChannels, brokerProcess(broker), client, { kind: "ProduceResponse", partition, value, error })
}

/** For the properties: records the acknowledgement, and whether too few replicas have stored the record. */
function recordAcknowledgement(
  draft: Draft<DataPlane>,
  partition: PartitionName,
  leader: Draft<Replica>,
  produce: WaitingProduce,
  required: number,
): void {
  const { offset, value } = produce
  const holders = leader.replicas.filter((broker) => hasStored(draft, broker, partition, leader, produce))
  const isThin = holders.length < required
  const acknowledged = draft.history.acknowledged[partition] ?? []
  acknowledged.push({
    topicId: leader.topicId,
    offset,
    value,
    ...findCommitAfterLoss(draft.history, partition, leader, offset),
    ...(isThin && { isThin }),
  })
  draft.history.acknowledged[partition] = acknowledged
  if (isThin) draft.history.thinAcknowledgements.push({ partition, offset, holders: holders.length, required })
}

/** Whether a replica has a record, or had it until its disk lost it or the replica was deleted. */
function hasStored(
  state: DataPlane,
  broker: BrokerId,
  partition: PartitionName,
  { topicId, leadership }: Replica,
  { offset, value }: WaitingProduce,
): boolean {
  const name = replicaName(broker, partition)
  const holds = (candidate?: Replica | null): boolean =>
    candidate?.topicId === topicId && (candidate.log[offset]?.value === value || offset < candidate.logStart)
  if (holds(state.replicas[name])) return true
  // A client may still reach a follower's old process, while the leader replicates to the new one.
  const candidate = (state.newestReplicas ?? state.replicas)[name]
  if (holds(candidate)) return true
  if (leadership === null) return false
  const isInSync = maximalIsr(leadership).includes(broker)
  // The history knows a lost copy by the record's value, or by null if retention had deleted the record by then.
  const hasLostCopy = [{ value }, null].some((entry) =>
    state.history.lostCopies?.[recordKey({ topicId, partition }, offset, entry)]?.includes(broker),
  )
  // A leader cannot know that a disk has lost the copy, so the copy counts while the broker is in the leader's ISR.
  if (hasLostCopy && isInSync) return true
  // The last case is a replica that was deleted since. It counts if the leader knows that it had the record: by its fetch, or
  // because it is in sync and the record is from an earlier epoch, whose retry is acknowledged without a new fetch.
  const hasFetched = (leadership.followers[broker] ?? 0) > offset || (isInSync && offset < leadership.startOffset)
  return candidate?.topicId !== topicId && hasFetched
}
