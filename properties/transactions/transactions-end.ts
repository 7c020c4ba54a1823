import { afterHealing, type Property, type Where } from "../../src/engine/index.ts"
import { isBusy } from "../../src/model/transactions/coordinator/decision.ts"
import { transactionLog } from "../../src/model/transactions/entries.ts"
import { writesIn } from "../../src/model/transactions/partition/stable-offset.ts"
import type { Transactional } from "../../src/model/transactions/state.ts"
import type { Transactions } from "../../src/model/transactions/transactions.ts"
import { latestLeader, latestLog } from "./leaders.ts"
import { hasBlockedMarker, isAvailable, isBlocked, isWaiting, staysOngoing, staysOpen } from "./outages.ts"

export const transactionsEnd = (transactions: Transactions): Property<Transactional> =>
  afterHealing<Transactional>({
    name: "transactions-end",
    says: "Once faults stop, every transaction ends, every producer gets its response, and each last stable offset reaches the high watermark",
    cites: ["transactions.markers", "transactions.timeout", "transactions.load"],
    broken: (state) =>
      isAvailable(transactions, state, transactionLog)
        ? (unfinishedId(transactions, state) ?? hanging(transactions, state) ?? waitingProducer(transactions, state))
        : null,
  })

/** An id for which no new producer can start. */
function unfinishedId(transactions: Transactions, state: Transactional): Where | null {
  const coordinator = state.coordinators[latestLeader(transactions, state, transactionLog) ?? 0]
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
function hanging(transactions: Transactions, state: Transactional): Where | null {
  for (const partition of transactions.partitions) {
    const log = latestLog(transactions, state, partition)
    const open =
      log &&
      writesIn(log.entries, log.highWatermark).find(
        (write) => write.closed === null && !staysOpen(transactions, state, write),
      )
    if (open && isAvailable(transactions, state, partition))
      return { what: "a hanging transaction", partition, offset: open.offset }
  }
  return null
}

function waitingProducer(transactions: Transactions, state: Transactional): Where | null {
  const producer = transactions.producers.find((one) => isWaiting(state, one) && !isBlocked(transactions, state, one))
  return producer === undefined ? null : { what: "a waiting producer", producer }
}
