/**
 * Transactions that write to a topic which is deleted during a run. The coordinator skips the marker for a partition
 * that its broker's metadata lacks, even if that metadata is only out of date. A producer's record for a deleted topic
 * fails. A topic that is created again under the same name is not the original one, so it counts as deleted.
 */
import { type Action, action, type Visible } from "../../../engine/model.ts"
import { type Kafka, type PartitionName, replicaName } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { hasBudget } from "../../budgets.ts"
import { callOf, isInFlight } from "../calls.ts"
import type { TransactionRules } from "../config.ts"
import { success } from "../requests.ts"
import { respond } from "../responses.ts"
import type { CallName } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { originalTopics, type ReplicatedTxnState } from "./logs.ts"

interface Choice {
  readonly call: CallName
}

/** What becomes of markers and records for a partition that no longer exists, or seems so. */
export function deletedTopicActions(
  transactions: TransactionSetup,
  kafka: Kafka,
  isOriginal = originalTopics(kafka),
): readonly Action<ReplicatedTxnState>[] {
  const { rules, budgets } = transactions
  const { markers, producers } = transactions.calls
  // Whether a topic was deleted in this run, and none of the brokers that are asked still has the partition's replica.
  const seemsDeleted = (
    state: Visible<ReplicatedTxnState>,
    partition: PartitionName,
    asked: "running" | "all",
  ): boolean =>
    state.budgets.topicsDeleted !== budgets.topicsDeleted &&
    !kafka.brokers.some(
      (broker) =>
        (asked === "all" || isUp(state, broker)) &&
        isOriginal(partition, state.replicas[replicaName(broker, partition)]),
    )
  return [
    // Only the coordinator's own metadata counts (TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue).
    action<ReplicatedTxnState, Choice>("SkipUnknownPartition", {
      kind: "protocol",
      cites: ["transactions.unknown-partition", "transactions.offline-partition"],
      choices: markers.map((call) => ({ call })),
      guard(state, { call: name }) {
        const call = callOf(state, name, "WriteTxnMarkers")
        if (!isInFlight(call)) return false
        const { coordinator, partition } = call.request
        const known = state.metadata[coordinator]?.partitions[partition]
        if (isOriginal(partition, known)) return known?.leader === null && skipsOfflinePartitions(rules)
        return !confirmsDeletion(rules) || seemsDeleted(state, partition, "all")
      },
      effect: (draft, { call }) => respond(transactions, draft, call, success),
    }),
    // The producer finds no leader until delivery.timeout.ms has passed. An `application` would try again forever, so it just waits.
    action<ReplicatedTxnState, Choice>("MissDeletedTopic", {
      kind: "protocol",
      cites: ["transactions.unknown-partition"],
      choices:
        hasBudget(transactions, "topicsDeleted") && transactions.members.length === 0
          ? producers.map((call) => ({ call }))
          : [],
      guard(state, { call: name }) {
        const call = callOf(state, name, "Produce")
        return isInFlight(call) && seemsDeleted(state, call.request.partition, "running")
      },
      effect: (draft, { call }) => respond(transactions, draft, call, { error: "UNKNOWN_TOPIC_OR_PARTITION" }),
    }),
  ]
}

/** Only a cluster with ZooKeeper has this choice, because a KRaft broker has all metadata before it leads. */
const confirmsDeletion = (rules: TransactionRules & { readonly unknownPartition?: string }): boolean =>
  rules.unknownPartition === "confirmed" || rules.unknownPartition === "completeMetadata"

/** Only a cluster with KRaft has this choice (KAFKA-20734). With ZooKeeper the coordinator waits. */
const skipsOfflinePartitions = (rules: TransactionRules & { readonly offlinePartition?: string }): boolean =>
  rules.offlinePartition === "skipped"
