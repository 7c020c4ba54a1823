import { always, alwaysForEach, type Property } from "../../src/engine/index.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { preparedResult } from "../../src/model/transactions/coordinator/decision.ts"
import { readStoredStates } from "../../src/model/transactions/coordinator/load.ts"
import {
  type TransactionMetadata,
  type TxnMarker,
  type TxnResult,
  transactionLog,
} from "../../src/model/transactions/entries.ts"
import { type LoggedWrite, listWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { groupStatesById, latestLog, leaderLogs, listMarkers } from "./leaders.ts"
import { laterCoordinatorMarker, transactionalProducer, transactionalWrite, transactionMarker } from "./situations.ts"

/** Whether the states of an id hold the decision of a marker. A decision that failed to commit can be followed by another. */
const holdsDecision = (states: readonly TransactionMetadata[], marker: TxnMarker): boolean =>
  states.some((state, at) => {
    const isSame = state.producerId === marker.producerId && state.producerEpoch === marker.producerEpoch
    const completion = marker.result === "commit" ? "CompleteCommit" : "CompleteAbort"
    return isSame && preparedResult(state) === marker.result && (states[at + 1]?.status ?? completion) === completion
  })

/** What the coordinator has decided about the last transaction of a producer id, if it has. */
function findLastDecision(states: readonly TransactionMetadata[], producerId: number): TxnResult | null {
  const last = states.findLast((state) => state.producerId === producerId && state.partitions.length > 0)
  return last ? preparedResult(last) : null
}

export const decisionsStand = (transactions: TransactionSetup): Property<TransactionalState> =>
  alwaysForEach<TransactionalState, PartitionName>({
    name: "decisions-stand",
    exercisedBy: transactionMarker(transactions),
    says: "Once a leader has a transaction's marker, no coordinator decides the opposite outcome",
    cites: ["transactions.state-writes", "transactions.load"],
    each: () => transactions.partitions,
    broken(state, partition) {
      const markers = leaderLogs(transactions, state, partition).flatMap(({ entries }) => listMarkers(entries))
      if (markers.length === 0) return null
      for (const [id, states] of groupStatesById(transactions, state) ?? [])
        for (const marker of markers) {
          const decided = findLastDecision(states, marker.producerId)
          if (decided !== null && decided !== marker.result && !holdsDecision(states, marker))
            return { id, partition, marker: marker.result, decided }
        }
      return null
    },
  })

export const replacedCoordinatorsAreFenced = (transactions: TransactionSetup): Property<TransactionalState> =>
  alwaysForEach<TransactionalState, PartitionName>({
    name: "replaced-coordinators-are-fenced",
    exercisedBy: laterCoordinatorMarker(transactions),
    says: "Once a partition has a coordinator's marker for a producer id, it gets none from an earlier coordinator",
    cites: ["transactions.coordinator-fencing"],
    each: () => transactions.partitions,
    broken(state, partition) {
      for (const { entries } of leaderLogs(transactions, state, partition)) {
        const epochOf = new Map<number, number>()
        for (const { producerId, coordinatorEpoch } of listMarkers(entries)) {
          const before = epochOf.get(producerId) ?? coordinatorEpoch
          if (coordinatorEpoch < before) return { partition, coordinatorEpoch, before }
          epochOf.set(producerId, coordinatorEpoch)
        }
      }
      return null
    },
  })

/** The first committed write of a partition that is open, and for which the coordinator will send no marker. */
export function findUnlistedWrite(
  transactions: TransactionSetup,
  state: TransactionalState,
  partition: PartitionName,
): LoggedWrite | undefined {
  const log = latestLog(transactions, state, partition)
  const open = log ? listWrites(log.entries).filter(({ offset, closed }) => !closed && offset < log.highWatermark) : []
  const entries = open.length > 0 ? latestLog(transactions, state, transactionLog)?.entries : undefined
  if (entries === undefined) return undefined
  const listed = [...readStoredStates(entries).values()]
    .filter((stored) => stored.state.partitions.includes(partition))
    .map((stored) => stored.state.producerId)
  return open.find(({ written }) => !listed.includes(written.producerId))
}

export const openTransactionsAreListed = (transactions: TransactionSetup): Property<TransactionalState> =>
  alwaysForEach<TransactionalState, PartitionName>({
    name: "open-transactions-are-listed",
    exercisedBy: transactionalWrite(transactions),
    says: "The coordinator's log lists each partition in which a transaction is open",
    cites: ["transactions.add-partitions", "transactions.verification", "transactions.verification-guard"],
    each: () => transactions.partitions,
    broken(state, partition) {
      const found = findUnlistedWrite(transactions, state, partition)
      return found ? { transaction: found.written.transaction, partition, offset: found.offset } : null
    },
  })

export const noIllegalTransition = always<TransactionalState>({
  name: "no-illegal-transition",
  exercisedBy: transactionalProducer,
  says: "A coordinator changes a transactional id only as Kafka's state machine allows, and no epoch overflows",
  cites: ["transactions.end-txn", "transactions.init-producer-id"],
  broken: ({ history }) => history.illegalTransition && { ...history.illegalTransition },
})
