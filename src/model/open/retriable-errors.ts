import type { BrokerId } from "../broker/ids.ts"
import { transactionLog } from "../transactions/entries.ts"
import type { Call } from "../transactions/state.ts"
import type { OpenCluster } from "./cluster.ts"

export type RetriableError =
  | "NOT_LEADER"
  | "NOT_ENOUGH_REPLICAS"
  | "NOT_ENOUGH_REPLICAS_AFTER_APPEND"
  | "NOT_COORDINATOR"
  | "COORDINATOR_NOT_AVAILABLE"
  | "CONCURRENT_TRANSACTIONS"

/**
 * In a search, a request that would only be sent again is no step. A client outside needs the error that makes it do so. This gives
 * it for a request without a possible step, or null if the request waits for replicas.
 */
export function retriableError(
  { transactions: { logs }, state }: OpenCluster,
  broker: BrokerId,
  { request, atLeader, atCoordinator }: Call,
): RetriableError | null {
  if (atCoordinator !== null) return null
  if (request.kind !== "Produce") {
    if (!state.coordinators[broker]) return "NOT_COORDINATOR"
    return logs.takesWrites(state, broker, transactionLog) ? "CONCURRENT_TRANSACTIONS" : "COORDINATOR_NOT_AVAILABLE"
  }
  const log = logs.leader(state, broker, request.partition)
  if (log === null) return "NOT_LEADER"
  if (atLeader?.stage === "appended")
    return log.highWatermark > atLeader.offset ? "NOT_ENOUGH_REPLICAS_AFTER_APPEND" : null
  // A leader also says this if the coordinator is busy or out of reach (ReplicaManager.handleProduceAppend).
  return "NOT_ENOUGH_REPLICAS"
}
