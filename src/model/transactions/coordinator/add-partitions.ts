import type { PartitionName } from "../../broker/ids.ts"
import type { ProducerIdAndEpoch, TxnProtocol } from "../entries.ts"
import { success } from "../requests.ts"
import {
  checkIdentity,
  isBusy,
  preparedResult,
  refuse,
  type TxnDecision,
  type TxnDecisionContext,
  transitionTo,
} from "./decision.ts"

/**
 * The first partition starts a transaction: there is no request to begin one (handleAddPartitionsToTransaction).
 * `known` is the transactional id in the coordinator's memory, and it is busy while a write or markers are pending. The
 * result is the response (`answer`) and the state to write before it is sent, if anything changes. `all` is for a real
 * client's request with several partitions.
 */
export function addPartition(
  { known }: TxnDecisionContext,
  identity: ProducerIdAndEpoch,
  partition: PartitionName,
  protocol: TxnProtocol,
  all: readonly PartitionName[] = [partition],
): TxnDecision {
  if (known === undefined) return refuse("INVALID_PRODUCER_ID_MAPPING")
  if (isBusy(known)) return refuse("CONCURRENT_TRANSACTIONS")
  const { state } = known
  const error = checkIdentity(state, identity)
  if (error !== null) return refuse(error)
  const partitions = [...new Set([...state.partitions, ...all])].sort()
  if (state.status === "Ongoing" && partitions.length === state.partitions.length) return { answer: success }
  return { answer: success, write: transitionTo(state, { status: "Ongoing", partitions, protocol }) }
}

/** Tells a leader whether a producer of KIP-98 has added its partition. A pending change is ignored (handleVerifyPartitionsInTransaction). */
export function verifyPartition(
  { known }: TxnDecisionContext,
  identity: ProducerIdAndEpoch,
  partition: PartitionName,
): TxnDecision {
  if (known === undefined) return refuse("INVALID_PRODUCER_ID_MAPPING")
  const { state } = known
  const error = checkIdentity(state, identity)
  if (error !== null) return refuse(error)
  if (preparedResult(state) !== null) return refuse("CONCURRENT_TRANSACTIONS")
  return state.partitions.includes(partition) ? { answer: success } : refuse("INVALID_TXN_STATE")
}
