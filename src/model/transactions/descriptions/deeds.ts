import type { Deeds } from "../../story-parts.ts"
import { groupDeeds } from "../group/descriptions.ts"

const producer = "producer {producer}"

/**
 * Descriptions of the actions of transactions. `{coordinator}` and `{leader}` are the broker of the choice in that role, and `{sender}` and
 * `{request}` describe its call. The other parts of the timeline tell what a step has changed, so most of these words are minor.
 */
export const deeds: Deeds = {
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
