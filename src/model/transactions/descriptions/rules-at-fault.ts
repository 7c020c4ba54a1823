import type { Where } from "../../../engine/index.ts"
import { selectWhere } from "../../timeline-parts.ts"
import type { TransactionalState } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"

/** Whether a run has used one of these budgets. */
export const hasSpent = (
  { budgets }: TransactionSetup,
  state: TransactionalState,
  ...names: readonly string[]
): boolean => names.some((name) => state.budgets[name] !== budgets[name])

/**
 * The rules of this run that explain a violated property, where the logs do not show its cause. `where` has the details
 * that the violated property has reported, such as an error or a transactional id. Each sentence is used if its
 * condition holds.
 */
export function explainByRules(
  transactions: TransactionSetup,
  state: TransactionalState,
  where: Where,
  property: string,
): readonly string[] {
  const { rules } = transactions
  const spent = (...names: readonly string[]): boolean => hasSpent(transactions, state, ...names)
  // That id in a coordinator's memory. `isStuck` marks a failed write that still counts as pending, and `hasGivenUp` a
  // transaction whose markers the coordinator no longer waits for.
  const known = Object.values(state.coordinators)
    .map((one) => one?.ids[String(where.id)])
    .findLast(Boolean)
  const isStuck = property === "transactions-end"
  const isRead = ["one-outcome", "only-committed-is-visible", "stable-reads"].includes(property)
  const isLost = property === "commits-survive" || property === "one-outcome"
  const hasOldResponse = rules.oldMarkerAnswer !== "ignored" && spent("lateMarkers")
  const isUnwritable =
    where.error === "UNSUPPORTED_VERSION" || (known?.isStuck && rules.failedStateWrite === "forgotten")
  return selectWhere(
    [
      isUnwritable,
      "At transaction.version 0, the coordinator's records have no field for the protocol KIP-890. The coordinator throws an exception instead of writing one, and its change stays pending.",
    ],
    [
      where.error === "INVALID_TXN_STATE" && rules.protocolSwitch === "atCall" && spent("transactionVersionChanges"),
      "A producer changes its protocol when its application calls commit. So it can send a record with KIP-98 whose partition it has never added.",
    ],
    [
      isRead && rules.isolationLevel === "read_uncommitted",
      "With read_uncommitted, a consumer gets every record below the high watermark, whatever becomes of its transaction.",
    ],
    [
      isRead && rules.highWatermarkReads === "twice" && spent("reads"),
      "The leader does not look for open transactions again after its second read of the high watermark.",
    ],
    [
      isLost && rules.refusedRecord === "ignored" && spent("failedSends"),
      "The producer lets its application commit after it has rejected a record.",
    ],
    [
      isLost && rules.timeoutEpoch === "kept" && spent("transactionTimeouts"),
      "A timeout does not bump the epoch. So the producer does not notice the abort, and commits the rest of its transaction.",
    ],
    [
      where.error === "INVALID_TXN_STATE" && rules.verificationGuard === "removedByAnyMarker",
      "A leader rejects a record if any marker arrives during verification, even the marker of the previous transaction.",
    ],
    [
      where.error === "PRODUCER_FENCED" && rules.endTxnWhilePrepared === "epochChecked",
      "While the markers of one transaction are in flight, the coordinator assumes that the next transaction's EndTxn comes from a fenced producer.",
    ],
    [
      where.error === "OUT_OF_ORDER_SEQUENCE_NUMBER" && spent("failedSends"),
      "The record that the producer gave up on has left a gap in its sequence numbers. Only a new epoch would reset them.",
    ],
    [
      where.error === "OUT_OF_ORDER_SEQUENCE_NUMBER" &&
        rules.verifiedSequence === "ofAnyBatch" &&
        spent("lateRequests"),
      "The leader has noted the sequence number of the late duplicate for its verification, and rejects every higher one until it appends something.",
    ],
    [
      known?.hasGivenUp,
      hasOldResponse
        ? "The response to a marker of an earlier coordinator epoch makes the coordinator stop waiting for its own markers. So it never completes the transaction."
        : "A leader has rejected a marker. The coordinator treats that as a sign of a newer producer or coordinator, and never completes the transaction.",
    ],
    [
      isStuck && known && rules.failedStateWrite !== "forgotten" && spent("stateWriteTimeouts"),
      "The coordinator keeps its failed write as pending, and rejects every request for that id with CONCURRENT_TRANSACTIONS.",
    ],
    [
      isStuck && known?.state.status === "Ongoing" && known.state.producerEpoch >= rules.maxEpoch,
      "The transaction is open in the largest epoch. The coordinator would have to bump the epoch to end it, and throws an exception instead.",
    ],
    [
      property === "no-illegal-transition" && Number(where.producerEpoch) >= rules.maxEpoch,
      `The epochs of a producer id end at ${rules.maxEpoch}, and the last one is kept for fencing. The coordinator should allocate a new producer id, or keep the epoch.`,
    ],
  )
}
