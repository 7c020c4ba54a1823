import type { Happening } from "../../../engine/index.ts"
import { type ActionDescriptions, describeAction, type TimelinePart } from "../../story-parts.ts"
import { offsetsLog } from "../entries.ts"
import { groupDeeds, groupNews } from "../group/descriptions.ts"
import type { Transactional } from "../state.ts"
import type { Transactions } from "../transactions.ts"
import { coordinatorNews } from "./coordinator.ts"
import { answerNews, arrowOf, lateMessages } from "./messages.ts"
import { coordinatorName, leaderName, requestName } from "./names.ts"
import { leaderNews, readNews, slowReadNews } from "./partitions.ts"
import { placeOf } from "./places.ts"
import { producerNews } from "./producers.ts"
import { reasonsOf } from "./reasons.ts"
import { type Scene, sceneOf } from "./scene.ts"
import { legendOf, summaryOf } from "./summary.ts"

const producer = "producer {producer}"

/**
 * Descriptions of the actions of transactions. `{coordinator}` and `{leader}` are the broker of the choice in that role, and `{sender}` and
 * `{request}` describe its call. The other parts of the timeline tell what a step has changed, so most of these words are minor.
 */
const deeds: ActionDescriptions = {
  StartProducer: [producer, "starts"],
  BeginTransaction: [producer, "begins a transaction", "minor"],
  CrashProducer: [producer, "crashes"],
  RefuseRecord: [producer, "fails to send its next record"],
  GiveUpRecord: [producer, "gives up on a record that may still arrive"],
  RepeatRequest: ["{sender}", "loses its connection, so its {request} is sent twice"],
  RepeatMarker: ["{sender}", "loses its connection, so its marker is sent twice"],
  ReadPartition: ["a consumer", "reads {partition}", "minor"],
  FinishRead: ["{leader}", "reads its high watermark again, and ends the consumer's fetch there"],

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

  ...groupDeeds,
}

/** What a trace shows of transactions, whatever keeps their logs. */
export const transactionStory = (transactions: Transactions): TimelinePart<Transactional> => ({
  summary: (state) => summaryOf(transactions, state),
  happenings(before, after, step) {
    const scene = sceneOf(transactions, before, after, step)
    return [deedOf, coordinatorNews, leaderNews, answerNews, groupNews, producerNews, slowReadNews, readNews].flatMap(
      (tell) => tell(scene),
    )
  },
  messages: (state) => lateMessages(transactions, state),
  place: (_state, where, property) => placeOf(where, property),
  reasons: (state, where, property) =>
    placeOf(where, property) ? reasonsOf(transactions, state, where, property) : [],
  legend: legendOf(transactions),
})

function deedOf(scene: Scene): readonly Happening[] {
  const { action, choice, broker } = scene
  const request = scene.call?.request
  const sender =
    request?.kind === "WriteTxnMarkers"
      ? coordinatorName(request.coordinator)
      : `${request?.kind === "OffsetCommit" ? "consumer" : "producer"} ${request?.producer}`
  const roles = {
    coordinator: coordinatorName(broker),
    leader: leaderName(
      broker,
      request && "partition" in request ? request.partition : String(choice.partition ?? "a leader"),
    ),
    group: leaderName(broker, offsetsLog),
    sender: request ? sender : "a client",
    request: request ? `${requestName(request)} request` : "request",
  }
  const arrow = arrowOf(scene)
  return describeAction(deeds, { action, choice: { ...choice, ...roles } }).map((deed) => ({
    ...deed,
    ...(arrow && { arrow }),
  }))
}
