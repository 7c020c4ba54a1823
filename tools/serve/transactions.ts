// What the handlers of transactional requests share: the calls to the model's coordinator and leaders, and the
// differences between protocol versions.

import type { Replica } from "../../src/model/broker/replica/state.ts"
import type {
  ProducerIdAndEpoch,
  TransactionalId,
  TransactionMetadata,
  TxnProtocol,
} from "../../src/model/transactions/entries.ts"
import { transactionLog } from "../../src/model/transactions/entries.ts"
import type { CoordinatorRequest, TxnProduce } from "../../src/model/transactions/requests.ts"
import { firstProtocol } from "../wire/kafka/apis/transactions.ts"
import type { BrokerRequestContext, ServedErrorName } from "./api.ts"
import type { TransactionCallResult } from "./driver/transaction-calls.ts"
import { releaseOf } from "./releases.ts"
import { type ClusterServer, modelId } from "./server.ts"

interface ProducerFields {
  readonly transactionalId: string
  readonly producerId: bigint
  readonly producerEpoch: number
}

/**
 * The sender of a transactional request, in the model's form. The model numbers its own simulated producers from 1, so
 * `producer: 0` stands for a real client.
 */
export const senderOf = ({
  transactionalId,
  producerId,
  producerEpoch,
}: ProducerFields): { producer: 0; id: TransactionalId; identity: ProducerIdAndEpoch } => ({
  producer: 0,
  id: modelId(transactionalId),
  identity: { producerId: Number(producerId), producerEpoch },
})

/** The fields of a response that gives a producer its identity. */
export const identityFields = ({
  producerId,
  producerEpoch,
}: ProducerIdAndEpoch): Omit<ProducerFields, "transactionalId"> => ({
  producerId: BigInt(producerId),
  producerEpoch,
})

/**
 * The version of a request says which protocol its producer follows. `firstProtocol` has the last version of each API
 * before KIP-890.
 */
export const protocolAt = (
  { version }: BrokerRequestContext,
  api: "Produce" | "TxnOffsetCommit" | "EndTxn",
): TxnProtocol => (version > Number(firstProtocol[api]) ? "KIP-890" : "KIP-98")

export interface ServedTransactionResult extends Omit<TransactionCallResult, "error"> {
  readonly error: ServedErrorName | null
}

/** Hands a request to the transaction coordinator. Versions before KIP-588 know no PRODUCER_FENCED. */
export async function callTransactionCoordinator(
  context: BrokerRequestContext,
  request: CoordinatorRequest,
): Promise<ServedTransactionResult> {
  if (request.id === modelId("")) return { error: "INVALID_REQUEST" }
  const result = await submit(context, request)
  return result.error === "PRODUCER_FENCED" && context.version < (request.kind === "InitProducerId" ? 4 : 2)
    ? { error: "INVALID_PRODUCER_EPOCH" }
    : result
}

/**
 * Hands records or offsets to the leader of their partition. `isUnverified` marks an error from the leader's check with
 * the coordinator that the partition is in the transaction.
 */
export async function writeInTransaction(
  context: BrokerRequestContext,
  api: "Produce" | "TxnOffsetCommit",
  write: Omit<TxnProduce, "kind" | "protocol">,
): Promise<ServedTransactionResult> {
  const result = await submit(context, { kind: "Produce", protocol: protocolAt(context, api), ...write })
  if (!result.isUnverified) return result
  // An empty transactional id is an invalid request, as in `callTransactionCoordinator`.
  if (result.error === "INVALID_PRODUCER_ID_MAPPING" && write.id === modelId(""))
    return { ...result, error: "INVALID_REQUEST" }
  // From the last version of KIP-98 on, a client knows that it can abort after a failed verification.
  const canAbort = result.error === "INVALID_TXN_STATE" && context.version >= Number(firstProtocol[api])
  return canAbort ? { ...result, error: "TRANSACTION_ABORTABLE" } : result
}

/** The model has no clock, so this notes when a request begins a transaction. */
async function submit(
  { server, broker }: BrokerRequestContext,
  request: CoordinatorRequest | TxnProduce,
): Promise<ServedTransactionResult> {
  const before = stateOf(server, request.id)
  const result = await server.driver.transactions.submit(broker, request)
  if (request.kind !== "InitProducerId" && before?.status !== "Ongoing" && stateOf(server, request.id) !== before)
    server.transactionStarts.set(request.id, Date.now())
  return result
}

function stateOf({ driver }: ClusterServer, id: TransactionalId): TransactionMetadata | undefined {
  return driver.transactionCoordinator(driver.metadata.partitions[transactionLog]?.leader ?? 0)?.ids[id]?.state
}

/** When the open or the last transaction of an id began. Kafka 4 forgets that at InitProducerId. */
export const startTimeOf = (server: ClusterServer, id: TransactionalId, { status }: TransactionMetadata): number =>
  status === "Empty" && releaseOf(server.plan) >= 400 ? -1 : (server.transactionStarts.get(id) ?? -1)

/** DeleteRecords can move the last stable offset into a batch. Kafka 4 then reports the start of that batch. */
export function reportedEnd({ plan }: ClusterServer, { log }: Replica, offset: number): number {
  const delta = log[offset]?.offsetDelta
  return delta && releaseOf(plan) >= 400 ? offset - delta : offset
}
