/**
 * Implements `TransactionLogs`, the interface through which transactions read and append to logs, on the replicas of a
 * full cluster. So leader changes, the ISR and the high watermark affect transactions as they affect other records.
 */

import type { Draft } from "immer"
import type { Visible } from "../../../engine/model.ts"
import { applyRule } from "../../apply-rule.ts"
import { noBroker } from "../../broker/ids.ts"
import {
  type BrokerId,
  brokerProcess,
  type DataPlane,
  initialTopics,
  type Kafka,
  type PartitionName,
  type Replica,
  replicaName,
  type StoredMetadata,
  topicOf,
} from "../../broker/index.ts"
import { isServing } from "../../broker/liveness.ts"
import { listAssigned } from "../../broker/partition-ids.ts"
import { appendContent, hasTooFewInSync } from "../../broker/replica/append.ts"
import { ignoresMinInsyncReplicas } from "../../broker/replica/leader.variants.ts"
import { buildLeaderInput } from "../../broker/replica/leader-input.ts"
import { connected } from "../../network/channels.ts"
import { isWritten, type TxnLogContent } from "../entries.ts"
import type { TransactionLogs } from "../logs.ts"
import type { TransactionalState } from "../state.ts"
import { logOf } from "./support.ts"

/** Brokers with their replicas, and transactions on top of them. */
export type ReplicatedTxnState = DataPlane & TransactionalState

/** Whether something is about the topic that a partition had at the start. Transactions use no later topic of the same name. */
type IsOriginal = (partition: PartitionName, found: { readonly topicId: number } | null | undefined) => boolean

export function originalTopics(kafka: Kafka): IsOriginal {
  const ids = new Map(initialTopics(kafka).map(({ topic, topicId }) => [topic, topicId]))
  return (partition, found) => found != null && found.topicId === ids.get(topicOf(partition))
}

/** The number by which the properties of replication tell records apart. Those of plain clients are above 0. */
const numberOf = (content: TxnLogContent): number =>
  isWritten(content) && content.kind === "record" ? -content.transaction : 0

function leadershipIn({ partitions, brokers }: StoredMetadata, partition: PartitionName): string {
  const { leader, leaderEpoch } = partitions.find((one) => one.partition === partition) ?? {}
  return `${leader}/${leaderEpoch}/${brokers[leader ?? noBroker]}`
}

/**
 * `metadataOf` finds the stored metadata in a state. `startOf` computes the state at the start of a run, which is slow,
 * so it is called at most once and only on demand.
 */
export function replicaLogs<S extends DataPlane>(
  kafka: Kafka,
  metadataOf: (state: S) => StoredMetadata,
  isOriginal = originalTopics(kafka),
  startOf?: () => S,
): TransactionLogs {
  let atStart: StoredMetadata | undefined
  const assigned = new Map(initialTopics(kafka).flatMap((one) => listAssigned(one.topic, one)))
  const leading = (state: Visible<ReplicatedTxnState>, broker: BrokerId, partition: PartitionName): Replica | null => {
    const replica = state.replicas[replicaName(broker, partition)]
    return replica?.leadership && isOriginal(partition, replica) && isServing(state, broker) ? replica : null
  }
  // Only used if a user's function replaces the rule `acknowledge`. `applyRule` calls that function, and gives it the
  // last argument as the original rule.
  function acknowledges(
    state: Visible<ReplicatedTxnState>,
    broker: BrokerId,
    partition: PartitionName,
    offset: number,
  ): boolean {
    if (!leading(state, broker, partition)) return false
    const input = { offset, ...buildLeaderInput(kafka, state, broker, partition) }
    const result = applyRule(kafka.replacedRules, "acknowledge", input, (given) => {
      const hasEnough = given.isr.length >= given.minInsyncReplicas || ignoresMinInsyncReplicas(kafka.behaviour)
      if (given.offset >= given.highWatermark) return "wait"
      return hasEnough ? "acknowledge" : "reject"
    })
    return result === "acknowledge"
  }
  return {
    brokers: kafka.brokers,
    ...(kafka.replacedRules.acknowledge && { acknowledges }),
    leader(state: Visible<ReplicatedTxnState>, broker, partition) {
      const replica = leading(state, broker, partition)
      return replica && logOf(replica)
    },
    isLatest(state: Visible<ReplicatedTxnState>, broker, partition) {
      const replica = leading(state, broker, partition)
      const stored = replica && metadataOf(state as unknown as S).partitions.find((one) => one.partition === partition)
      return stored?.leader === broker && stored.leaderEpoch === replica?.leaderEpoch && isOriginal(partition, stored)
    },
    takesWrites(state: Visible<ReplicatedTxnState>, broker, partition) {
      const isr = leading(state, broker, partition)?.leadership?.isr
      return isr !== undefined && !hasTooFewInSync(kafka, state, broker, partition, "all", isr.length)
    },
    isDeleted(state, partition) {
      const topic = metadataOf(state as unknown as S).topics[topicOf(partition)]
      return topic?.isBeingDeleted === true || !isOriginal(partition, topic)
    },
    isGone: (state: Visible<ReplicatedTxnState>, broker, partition) =>
      [
        metadataOf(state as unknown as S).topics[topicOf(partition)],
        state.metadata[broker]?.partitions[partition],
        ...kafka.brokers.map((one) => state.replicas[replicaName(one, partition)]),
      ].every((found) => !isOriginal(partition, found)),
    hasKeptLeader(state, partition) {
      if (startOf === undefined) return false
      atStart ??= metadataOf(startOf())
      return leadershipIn(atStart, partition) === leadershipIn(metadataOf(state as unknown as S), partition)
    },
    mayHaveMoved: (state: Visible<ReplicatedTxnState>, partition) =>
      kafka.brokers.some(
        (broker) =>
          isServing(state, broker) &&
          state.replicas[replicaName(broker, partition)] === null &&
          assigned.get(partition)?.includes(broker),
      ),
    append: (draft: Draft<ReplicatedTxnState>, broker, partition, batch) =>
      appendContent(
        kafka,
        draft,
        { broker, partition },
        batch.map((content) => ({ value: numberOf(content), content })),
      ),
    connects: (state: Visible<ReplicatedTxnState>, from, to) =>
      from === to ? isServing(state, from) : connected(state.links, brokerProcess(from), brokerProcess(to)),
  }
}
