import type { PartitionName } from "../../broker/ids.ts"
import type { Identity, Protocol } from "../entries.ts"
import { success } from "../requests.ts"
import { type Context, changedTo, type Decision, isBusy, mismatch, preparedResult, refuse } from "./decision.ts"

/** The first partition starts a transaction: there is no request to begin one (handleAddPartitionsToTransaction). */
export function addPartition(
  { known }: Context,
  identity: Identity,
  partition: PartitionName,
  protocol: Protocol,
  all: readonly PartitionName[] = [partition],
): Decision {
  if (known === undefined) return refuse("INVALID_PRODUCER_ID_MAPPING")
  if (isBusy(known)) return refuse("CONCURRENT_TRANSACTIONS")
  const { state } = known
  const error = mismatch(state, identity)
  if (error !== null) return refuse(error)
  const partitions = [...new Set([...state.partitions, ...all])].sort()
  if (state.status === "Ongoing" && partitions.length === state.partitions.length) return { answer: success }
  return { answer: success, write: changedTo(state, { status: "Ongoing", partitions, protocol }) }
}

/** Tells a leader whether a producer of KIP-98 has added its partition. A pending change is ignored (handleVerifyPartitionsInTransaction). */
export function verifyPartition({ known }: Context, identity: Identity, partition: PartitionName): Decision {
  if (known === undefined) return refuse("INVALID_PRODUCER_ID_MAPPING")
  const { state } = known
  const error = mismatch(state, identity)
  if (error !== null) return refuse(error)
  if (preparedResult(state) !== null) return refuse("CONCURRENT_TRANSACTIONS")
  return state.partitions.includes(partition) ? { answer: success } : refuse("INVALID_TXN_STATE")
}
