import { afterHealing, type Property, type Where } from "../../src/engine/index.ts"
import { noBroker } from "../../src/model/broker/index.ts"
import { isBusy } from "../../src/model/transactions/coordinator/decision.ts"
import { transactionLog } from "../../src/model/transactions/entries.ts"
import { listWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { latestLeader, latestLog } from "./leaders.ts"
import { hasBlockedMarker, isAvailable, isBlocked, isWaiting, staysOngoing, staysOpen } from "./outages.ts"
import { transactionalProducer } from "./situations.ts"

export const transactionsEnd = (transactions: TransactionSetup): Property<TransactionalState> =>
  afterHealing<TransactionalState>({
    name: "transactions-end",
    exercisedBy: transactionalProducer,
    says: "Once faults stop, every transaction ends, every producer gets its response, and each last stable offset reaches the high watermark",
    cites: ["transactions.markers", "transactions.timeout", "transactions.load"],
    broken: (state) =>
      isAvailable(transactions, state, transactionLog)
        ? (findUnfinishedId(transactions, state) ??
          findHangingTransaction(transactions, state) ??
          findWaitingProducer(transactions, state))
        : null,
  })

/** An id for which no new producer can start. */
function findUnfinishedId(transactions: TransactionSetup, state: TransactionalState): Where | null {
  const coordinator = state.coordinators[latestLeader(transactions, state, transactionLog) ?? noBroker]
  if (!coordinator) return { what: "no coordinator" }
  const found = Object.entries(coordinator.ids).find(
    ([id, known]) =>
      (isBusy(known) || known.state.status === "Ongoing") &&
      !hasBlockedMarker(transactions, state, id) &&
      !staysOngoing(transactions, state, id),
  )
  return found ? { what: "an unfinished id", id: found[0], status: found[1].state.status } : null
}

/** A partition in which consumers with read_committed cannot read on. */
function findHangingTransaction(transactions: TransactionSetup, state: TransactionalState): Where | null {
  for (const partition of transactions.partitions) {
    const log = latestLog(transactions, state, partition)
    const open =
      log &&
      listWrites(log.entries, log.highWatermark).find(
        (write) => write.closed === null && !staysOpen(transactions, state, write),
      )
    if (open && isAvailable(transactions, state, partition))
      return { what: "a hanging transaction", partition, offset: open.offset }
  }
  return null
}

function findWaitingProducer(transactions: TransactionSetup, state: TransactionalState): Where | null {
  const producer = transactions.producers.find((one) => isWaiting(state, one) && !isBlocked(transactions, state, one))
  return producer === undefined ? null : { what: "a waiting producer", producer }
}
