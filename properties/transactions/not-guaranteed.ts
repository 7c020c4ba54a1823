import { type Sometimes, sometimes } from "../../src/engine/index.ts"
import { listWrites, visibleWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { someWrite } from "./goals.ts"
import { committedWrites, leaderLogs, listVisibleWrites } from "./leaders.ts"
import { isAcknowledged } from "./outcomes.ts"

/** For each data partition: the transaction of each record that consumers can read. */
const visibleTransactions = (
  transactions: TransactionSetup,
  state: TransactionalState,
): readonly (readonly number[])[] =>
  transactions.dataPartitions.map((partition) =>
    listVisibleWrites(transactions, state, partition).map(({ written }) => written.transaction),
  )

/** Whether a transaction has a committed record that consumers cannot read, in a partition that they can reach. */
const isHeldBack = (transactions: TransactionSetup, state: TransactionalState, transaction: number): boolean =>
  transactions.dataPartitions.some(
    (partition) =>
      committedWrites(transactions, state, partition).some(
        ({ written, closed }) => written.transaction === transaction && closed === null,
      ) &&
      !listVisibleWrites(transactions, state, partition).some(({ written }) => written.transaction === transaction),
  )

function areInterleaved(transactions: TransactionSetup, state: TransactionalState): boolean {
  const orders = transactions.dataPartitions.flatMap((partition) =>
    leaderLogs(transactions, state, partition).map((log) =>
      listWrites(log.entries, log.highWatermark)
        .filter(({ closed }) => closed?.result === "commit")
        .map(({ written }) => written.transaction),
    ),
  )
  const precedes = (one: number, other: number): boolean =>
    orders.some((order) => order.includes(one) && order.indexOf(one) < order.lastIndexOf(other))
  const committed = orders.flat()
  return committed.some((one) => committed.some((other) => one < other && precedes(one, other) && precedes(other, one)))
}

/** Outcomes that users often assume to be impossible, and that Kafka allows. Each is a goal, so that a run shows it. */
export const allowedOutcomes = (transactions: TransactionSetup): readonly Sometimes<TransactionalState>[] => [
  sometimes({
    name: "transactions-interleave",
    says: "Two committed transactions interleave their records. Kafka does not isolate writes (G0)",
    cites: ["transactions.producer-state"],
    reached: (_, after) => areInterleaved(transactions, after),
  }),
  sometimes({
    name: "a-commit-is-partly-visible",
    says: "Consumers can read a transaction in one partition, and not yet in another. Kafka has no snapshot isolation",
    cites: ["transactions.markers", "transactions.last-stable-offset"],
    reached: (_, after) =>
      visibleTransactions(transactions, after)
        .flat()
        .some((transaction) => isHeldBack(transactions, after, transaction)),
  }),
  sometimes({
    name: "a-commit-is-not-visible-yet",
    says: "A commit has succeeded, and consumers cannot read its record yet",
    cites: ["transactions.end-txn", "transactions.last-stable-offset"],
    reached: (_, after) =>
      Object.entries(after.history.begun).some(
        ([number, begun]) => isAcknowledged(begun) && isHeldBack(transactions, after, Number(number)),
      ),
  }),
  sometimes({
    name: "a-failed-commit-takes-effect",
    says: "A commit ends in a fatal error, although its transaction is committed",
    cites: ["transactions.end-txn-retry", "transactions.late-requests"],
    reached: (_, after) =>
      someWrite(
        transactions,
        after,
        ({ closed }, begun) =>
          closed?.result === "commit" &&
          begun?.called === "commit" &&
          !begun.hasSucceeded &&
          after.producers[begun.producer]?.status === "failed",
      ),
  }),
  sometimes({
    name: "offsets-have-gaps",
    says: "A consumer gets two records in a row whose offsets are not consecutive",
    cites: ["transactions.read-committed"],
    reached: (_, after) =>
      transactions.dataPartitions.some((partition) =>
        leaderLogs(transactions, after, partition).some((log) =>
          visibleWrites(transactions.rules, log).some(
            ({ offset }, at) => at > 0 && log.entries[offset - 1]?.content?.kind === "marker",
          ),
        ),
      ),
  }),
  sometimes({
    name: "a-late-request-ends-the-next-transaction",
    says: "A late request of one transaction aborts the next one, which its application wants to commit. The older protocol does not keep transactions apart",
    cites: ["transactions.late-requests", "transactions.version"],
    reached: (_, after) =>
      transactions.dataPartitions.some((partition) =>
        leaderLogs(transactions, after, partition).some(({ entries }) =>
          listWrites(entries).some(({ written, closed }) => {
            const marker = closed?.result === "abort" ? entries[closed.offset]?.content : undefined
            // The coordinator's own abort would raise the epoch.
            const isOwn = marker?.kind === "marker" && marker.producerEpoch === written.producerEpoch
            return isOwn && after.history.begun[written.transaction]?.called === "commit"
          }),
        ),
      ),
  }),
  sometimes({
    name: "an-aborted-record-is-visible",
    says: "Consumers with read_uncommitted can read a record of an aborted transaction",
    cites: ["transactions.read-committed"],
    reached: (_, after) =>
      transactions.dataPartitions.some((partition) =>
        listVisibleWrites(transactions, after, partition).some(({ closed }) => closed?.result === "abort"),
      ),
  }),
]
