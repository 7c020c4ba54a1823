import { type Sometimes, sometimes } from "../../src/engine/index.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import type { Arrival } from "../../src/model/transactions/calls.ts"
import { preparedResult } from "../../src/model/transactions/coordinator/decision.ts"
import { transactionLog } from "../../src/model/transactions/entries.ts"
import type { Transactional } from "../../src/model/transactions/state.ts"
import type { Transactions } from "../../src/model/transactions/transactions.ts"
import { unlistedWrite } from "./coordinator.ts"
import { latestLog, statesById } from "./leaders.ts"

/** Whether a later leader has a transaction open that the coordinator has ended in this partition. */
function lacksMarker(transactions: Transactions, state: Transactional, partition: PartitionName): boolean {
  const open = unlistedWrite(transactions, state, partition)
  const log = latestLog(transactions, state, partition)
  if (open === undefined || log === null || log.entries[open.offset]?.epoch === log.leaderEpoch) return false
  const { producerId, producerEpoch } = open.written
  return [...(statesById(transactions, state)?.values() ?? [])]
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
export const replicaNotices = (transactions: Transactions): readonly Sometimes<Transactional>[] => [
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
      const { broker } = choice as Arrival
      const end = (state: Transactional) => logs.leader(state, broker, transactionLog)?.entries.length
      return !logs.isLatest(before, broker, transactionLog) && end(before) === end(after)
    },
  }),
]
