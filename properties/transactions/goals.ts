import { type Sometimes, sometimes } from "../../src/engine/index.ts"
import { preparedResult } from "../../src/model/transactions/coordinator/decision.ts"
import { type TxnLogEntries, type TxnMarker, transactionLog } from "../../src/model/transactions/entries.ts"
import type { BegunTransaction } from "../../src/model/transactions/history.ts"
import type { LoggedWrite } from "../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { committedWrites, leaderLogs, listMarkers } from "./leaders.ts"
import { isAcknowledged } from "./outcomes.ts"

/* Goals read states and not the names of steps, since `prompt` puts several steps into one. */

/** Whether a committed write of some partition passes a test, together with its transaction. */
export const someWrite = (
  transactions: TransactionSetup,
  state: TransactionalState,
  passes: (write: LoggedWrite, begun: BegunTransaction | undefined) => boolean,
): boolean =>
  transactions.dataPartitions.some((partition) =>
    committedWrites(transactions, state, partition).some(
      (write) => write.closed !== null && passes(write, state.history.begun[write.written.transaction]),
    ),
  )

const someLog = (
  transactions: TransactionSetup,
  state: TransactionalState,
  passes: (entries: TxnLogEntries) => boolean,
): boolean =>
  transactions.partitions.some((partition) =>
    leaderLogs(transactions, state, partition).some(({ entries }) => passes(entries)),
  )

/** Whether an earlier coordinator than the marker's has written the last decision of that producer id and epoch. */
function isInherited(transactions: TransactionSetup, state: TransactionalState, marker: TxnMarker): boolean {
  return leaderLogs(transactions, state, transactionLog).some(({ entries }) => {
    const decision = entries.findLast((entry) => {
      const stored = entry?.content?.kind === "state" ? entry.content.state : null
      return stored !== null && isOfEpoch(stored, marker) && preparedResult(stored) === marker.result
    })
    return (decision?.epoch ?? marker.coordinatorEpoch) < marker.coordinatorEpoch
  })
}

const isOfEpoch = (
  one: Pick<TxnMarker, "producerId" | "producerEpoch">,
  { producerId, producerEpoch }: TxnMarker,
): boolean => one.producerId === producerId && one.producerEpoch === producerEpoch

const hasRepeatedMarker = (entries: TxnLogEntries): boolean =>
  entries.some((entry, offset) => {
    const marker = entry?.content
    const previous = entries[offset - 1]?.content
    if (marker?.kind !== "marker" || previous?.kind !== "marker") return false
    return isOfEpoch(previous, marker) && previous.result === marker.result
  })

/** The goals that show that runs get somewhere. */
export const transactionGoals = (transactions: TransactionSetup): readonly Sometimes<TransactionalState>[] => [
  sometimes({
    name: "a-transaction-is-committed",
    says: "A commit succeeds, and a partition has its marker",
    cites: ["transactions.end-txn", "transactions.markers"],
    reached: (_, after) =>
      someWrite(transactions, after, ({ closed }, begun) => closed?.result === "commit" && isAcknowledged(begun)),
  }),
  sometimes({
    name: "a-transaction-is-aborted",
    says: "An application aborts a transaction, and a partition has its marker",
    cites: ["transactions.end-txn", "transactions.markers"],
    reached: (_, after) =>
      someWrite(transactions, after, ({ closed }, begun) => closed?.result === "abort" && begun?.called === "abort"),
  }),
  sometimes({
    name: "the-coordinator-aborts-a-transaction",
    says: "A transaction is aborted although its application requested a commit",
    cites: ["transactions.timeout", "transactions.init-producer-id"],
    reached: (_, after) =>
      someWrite(transactions, after, ({ closed }, begun) => closed?.result === "abort" && begun?.called === "commit"),
  }),
  sometimes({
    name: "a-producer-is-fenced",
    says: "A producer gets PRODUCER_FENCED and stops",
    cites: ["transactions.init-producer-id"],
    reached: (_, after) => Object.values(after.history.producerErrors).includes("PRODUCER_FENCED"),
  }),
  sometimes({
    name: "a-new-coordinator-finishes-a-transaction",
    says: "A coordinator sends the marker of a transaction that an earlier one has decided on",
    cites: ["transactions.load"],
    reached: (_, after) =>
      someLog(transactions, after, (entries) =>
        listMarkers(entries).some((marker) => isInherited(transactions, after, marker)),
      ),
  }),
  sometimes({
    name: "a-marker-is-repeated",
    says: "A log has the same marker twice in a row",
    cites: ["transactions.markers"],
    reached: (_, after) => someLog(transactions, after, hasRepeatedMarker),
  }),
  sometimes({
    name: "a-producer-runs-out-of-epochs",
    says: "A producer exhausts its epochs and gets a new producer id",
    cites: ["transactions.end-txn", "transactions.own-epoch"],
    reached: (_, after) =>
      Object.values(after.history.identities).some((given) =>
        given.some(
          ({ producerId, producerEpoch }, at) =>
            producerEpoch >= transactions.rules.maxEpoch - 1 &&
            (given[at + 1]?.producerId ?? producerId) !== producerId,
        ),
      ),
  }),
]
