import type { BrokerId } from "../../../src/model/broker/ids.ts"
import { decideRequest } from "../../../src/model/transactions/coordinator/actions.ts"
import { createDecisionContext, findRetriableError } from "../../../src/model/transactions/coordinator/writes.ts"
import { transactionLog } from "../../../src/model/transactions/entries.ts"
import { findWriteError } from "../../../src/model/transactions/logs.ts"
import {
  type CoordinatorRequest,
  type ExternalTxnResponse,
  type RetriableError,
  type TxnProduce,
  verificationDelayed,
  type WriteTxnMarkers,
} from "../../../src/model/transactions/requests.ts"
import type { TxnCall } from "../../../src/model/transactions/state.ts"
import { invariant } from "../../../src/support/errors.ts"
import type { ServedModel } from "./cluster.ts"

/*
 * In a search, a request that would only be sent again is no step. A client outside needs the error that makes it do so. These
 * functions take it from the conditions that the guards test. A request that is stuck without a cause is a bug of the driver.
 */

/** The response of a broker that cannot begin to work on a request. */
export function rejectOnArrival(
  cluster: ServedModel,
  broker: BrokerId,
  request: CoordinatorRequest | TxnProduce | WriteTxnMarkers,
): ExternalTxnResponse {
  const error =
    request.kind === "Produce" || request.kind === "WriteTxnMarkers"
      ? findWriteError(cluster.transactions.logs, cluster.state, broker, request.partition)
      : findCoordinatorError(cluster, broker, request)
  invariant(error !== null, `nothing keeps broker ${broker} from handling ${request.kind}`)
  return { error }
}

/**
 * The response to a request that is unfinished when the cluster is at rest. Null while it waits for replicas.
 * `atCoordinator` is set while the request waits for a write of the coordinator. `atLeader.stage` says how far the
 * partition leader has come: it has `received` the request, has `verified` it with the transaction coordinator, or has
 * `appended` it.
 */
export function rejectAtRest(
  cluster: ServedModel,
  { request, atLeader, atCoordinator }: TxnCall,
): ExternalTxnResponse | null {
  if (atCoordinator !== null) return null
  invariant(
    (request.kind === "Produce" || request.kind === "WriteTxnMarkers") && atLeader !== null,
    `no broker works on ${request.kind}`,
  )
  const { logs } = cluster.transactions
  const { state } = cluster
  const { broker } = atLeader
  switch (atLeader.stage) {
    case "received": {
      const canVerify = (other: BrokerId): boolean =>
        request.kind === "Produce" &&
        logs.connects(state, broker, other) &&
        findCoordinatorError(cluster, other, request) === null
      invariant(!logs.brokers.some(canVerify), "nothing keeps a coordinator from verifying a record")
      return verificationDelayed
    }
    case "verified":
      return rejectOnArrival(cluster, broker, request)
    case "appended":
      if (Number(logs.leader(state, broker, request.partition)?.highWatermark) <= atLeader.offset) return null
      invariant(
        !logs.takesWrites(state, broker, request.partition),
        "nothing keeps a leader from acknowledging a record",
      )
      return { error: "NOT_ENOUGH_REPLICAS_AFTER_APPEND" }
  }
}

function findCoordinatorError(
  { transactions, state }: ServedModel,
  broker: BrokerId,
  request: CoordinatorRequest | TxnProduce,
): RetriableError | null {
  if (!state.coordinators[broker])
    return transactions.logs.leader(state, broker, transactionLog) ? "COORDINATOR_LOAD_IN_PROGRESS" : "NOT_COORDINATOR"
  const context = createDecisionContext(transactions, state, { broker, id: request.id })
  return findRetriableError(transactions, state, broker, decideRequest(context, request))
}
