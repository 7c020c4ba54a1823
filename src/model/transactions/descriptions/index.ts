/**
 * Builds the part of a counterexample's timeline that is about transactions. It combines a fixed sentence for each
 * action with what the step has changed at the coordinator, the partition leaders, the group and the producers.
 */
import type { Happening } from "../../../engine/index.ts"
import { type ActionDescriptions, describeAction, type TimelinePart } from "../../timeline-parts.ts"
import { offsetsLog } from "../entries.ts"
import type { TransactionalState } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { describeCoordinatorChanges } from "./coordinator.ts"
import { describeGroupChanges, groupActionDescriptions } from "./group.ts"
import { createArrow, describeResponse, lateMessages } from "./messages.ts"
import { coordinatorName, leaderName, requestName, toShownBroker } from "./names.ts"
import { describeLeaderChanges, describeRead, describeSlowRead } from "./partitions.ts"
import { describeProducerChanges } from "./producers.ts"
import { explainViolation } from "./reasons.ts"
import { createStepContext, type TxnStepContext } from "./step-context.ts"
import { createLegend, summariseTransactions } from "./summary.ts"
import { describeViolation } from "./violations.ts"

const producer = "producer {producer}"

/**
 * Descriptions of the actions of transactions. `{coordinator}` and `{leader}` are the broker of the choice in that role, and `{sender}` and
 * `{request}` describe its call. The other parts of the timeline tell what a step has changed, so most of these words are minor.
 */
const actionDescriptions: ActionDescriptions = {
  StartProducer: [producer, "starts"],
  BeginTransaction: [producer, "begins a transaction", "minor"],
  SendRecord: [producer, "adds a record for {partition} to its transaction"],
  CommitTransaction: [producer, "calls commitTransaction", "minor"],
  AbortTransaction: [producer, "calls abortTransaction", "minor"],
  CrashProducer: [producer, "crashes"],
  RefuseRecord: [producer, "fails to send its next record"],
  GiveUpRecord: [producer, "gives up on a record that may still arrive"],
  RepeatRequest: ["{sender}", "loses its connection, so its {request} is sent twice"],
  RepeatMarker: ["{sender}", "loses its connection, so its marker is sent twice"],
  ReadPartition: ["a consumer", "reads {partition}", "minor"],
  FinishRead: ["{leader}", "reads its high watermark again, and ends the consumer's fetch there"],

  ChangeTransactionVersion: ["an administrator", "sets transaction.version to {version}"],
  ApplyTransactionVersion: ["{coordinator}", "learns the new transaction.version"],
  LearnTransactionVersion: [producer, "learns the new transaction.version on a new connection"],
  CommitBeforeFlush: [producer, "calls commitTransaction before its records are sent"],

  LoadCoordinator: ["{coordinator}", "loads its log", "minor"],
  HandleInitProducerId: ["{coordinator}", "receives InitProducerId from {sender}", "minor"],
  HandleAddPartitions: ["{coordinator}", "receives the {request} from {sender}", "minor"],
  HandleEndTxn: ["{coordinator}", "receives EndTxn from {sender}", "minor"],
  VerifyPartition: ["{coordinator}", "receives a leader's verification request for a record of {sender}", "minor"],
  ApplyTransactionState: ["{coordinator}", "acts on its replicated write", "minor"],
  CompleteTransaction: ["{coordinator}", "has the responses to all its markers", "minor"],
  SkipMarker: ["a broker without the replica", "rejects a marker, and {sender} counts it as written"],
  TimeOutTransaction: ["{coordinator}", "times out the open transaction"],
  AbortAbandonedTransaction: ["{coordinator}", "times out the open transaction"],
  ExpireTransactionalId: ["{coordinator}", "expires the transactional id {id}"],
  TimeOutStateWrite: [
    "{coordinator}",
    "times out waiting for its last write, which stays in its log but not in its memory",
  ],

  ReceiveRecord: ["{leader}", "receives a record from {sender}", "minor"],
  AppendVerifiedRecord: ["{leader}", "receives the coordinator's verification of a record of {sender}", "minor"],
  AppendMarker: ["{leader}", "receives a marker from {sender}", "minor"],
  AcknowledgeAppend: ["{leader}", "acknowledges the {request} of {sender}", "minor"],

  ...groupActionDescriptions,
}

/** What a trace shows of transactions, whatever keeps their logs. */
export const createTransactionTimeline = (transactions: TransactionSetup): TimelinePart<TransactionalState> => ({
  summary: (state) => summariseTransactions(transactions, state),
  happenings(before, after, step) {
    const context = createStepContext(transactions, before, after, step)
    return [
      describeChosenAction,
      describeCoordinatorChanges,
      describeLeaderChanges,
      describeResponse,
      describeGroupChanges,
      describeProducerChanges,
      describeSlowRead,
      describeRead,
    ].flatMap((describe) => describe(context))
  },
  messages: (state) => lateMessages(transactions, state),
  place: (_state, where, property) => describeViolation(where, property),
  reasons: (state, where, property) =>
    describeViolation(where, property) ? explainViolation(transactions, state, where, property) : [],
  legend: createLegend(transactions),
})

function describeChosenAction(context: TxnStepContext): readonly Happening[] {
  const { transactions, action, choice, shown } = context
  const request = context.call?.request
  const sender =
    request?.kind === "WriteTxnMarkers"
      ? coordinatorName(toShownBroker(transactions, request.coordinator))
      : `${request?.kind === "OffsetCommit" ? "consumer" : "producer"} ${request?.producer}`
  const roles = {
    coordinator: coordinatorName(shown),
    leader: leaderName(
      shown,
      request && "partition" in request ? request.partition : String(choice.partition ?? "a leader"),
    ),
    group: leaderName(shown, offsetsLog),
    sender: request ? sender : "a client",
    request: request ? `${requestName(request)} request` : "request",
  }
  const arrow = createArrow(context)
  return describeAction(actionDescriptions, { action, choice: { ...choice, ...roles } }).map((description) => ({
    ...description,
    ...(arrow && { arrow }),
  }))
}
