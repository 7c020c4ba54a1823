import { type Sometimes, sometimes } from "../../src/engine/index.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import type { CallArrival } from "../../src/model/transactions/calls.ts"
import { preparedResult } from "../../src/model/transactions/coordinator/decision.ts"
import { transactionLog } from "../../src/model/transactions/entries.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { findUnlistedWrite } from "./coordinator.ts"
import { groupStatesById, latestLog } from "./leaders.ts"

/** Whether a later leader has a transaction open that the coordinator has ended in this partition. */
function lacksMarker(transactions: TransactionSetup, state: TransactionalState, partition: PartitionName): boolean {
  const open = findUnlistedWrite(transactions, state, partition)
  const log = latestLog(transactions, state, partition)
  if (open === undefined || log === null || log.entries[open.offset]?.epoch === log.leaderEpoch) return false
  const { producerId, producerEpoch } = open.written
  return [...(groupStatesById(transactions, state)?.values() ?? [])]
    .flat()
    .some(
      (stored) =>
        stored.producerId === producerId &&
        stored.producerEpoch >= producerEpoch &&
        preparedResult(stored) !== null &&
        stored.partitions.includes(partition),
    )
}

const requestsToCoordinator = ["HandleInitProducerId", "HandleAddPartitions", "HandleEndTxn", "VerifyPartition"]

/** Outcomes that Kafka allows, and that only a model with replicas can show. No run has to reach them. */
export const replicaNotices = (transactions: TransactionSetup): readonly Sometimes<TransactionalState>[] => [
  sometimes({
    name: "an-unclean-election-loses-a-marker",
    says: "A transaction hangs in a partition, because a replica that lacks its marker was elected. Consumers with read_committed are blocked",
    cites: ["kafka.unclean-election", "transactions.last-stable-offset"],
    isNotice: true,
    reached: (_, after) => transactions.partitions.some((partition) => lacksMarker(transactions, after, partition)),
  }),
  sometimes({
    name: "a-deposed-coordinator-answers",
    says: "A deposed transaction coordinator responds from its cache, which can be stale",
    cites: ["transactions.coordinator"],
    isNotice: true,
    reached(before, after, { action, choice }) {
      if (!requestsToCoordinator.includes(action)) return false
      const { logs } = transactions
      const { broker } = choice as CallArrival
      const end = (state: TransactionalState) => logs.leader(state, broker, transactionLog)?.entries.length
      return !logs.isLatest(before, broker, transactionLog) && end(before) === end(after)
    },
  }),
]
