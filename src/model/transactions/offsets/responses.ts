import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { type MemberOffset, offsetsLog, type TxnResult } from "../entries.ts"
import type { ProducerNumber, TransactionError, TxnRequest, TxnResponse } from "../requests.ts"
import type { TransactionalState, TransactionalView, TxnCall } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { validateMember } from "./offsets-log.ts"

/* How offset commits are checked and acknowledged, inside and outside transactions. */

/** The offset that a request commits. TxnOffsetCommit takes the way of a record, so it is a `Produce`. */
export function offsetIn(request: TxnRequest): MemberOffset | null {
  if (request.kind === "OffsetCommit") return request.committed
  return request.kind === "Produce" && request.written.kind === "offset" ? request.written : null
}

/** Whether an error says that the group has gone on without the member. */
export const isMemberError = (error: TransactionError | null): boolean =>
  error === "UNKNOWN_MEMBER_ID" || error === "ILLEGAL_GENERATION"

/**
 * The group coordinator's refusal of an offset that it would otherwise append. Null if it accepts the offset, or if the
 * request has none. `checkOffsets` is set where the full group coordinator replaces the simplified group.
 */
export function validateGroupOffset(
  { logs, rules, checkOffsets }: TransactionSetup,
  state: TransactionalView,
  broker: BrokerId,
  request: TxnRequest,
): { readonly error: TransactionError } | null {
  const committed = offsetIn(request)
  if (committed === null) return null
  const error = checkOffsets
    ? checkOffsets(broker, committed, state)
    : validateMember(current(logs.leader(state, broker, offsetsLog)?.entries ?? []), committed)
  if (error === null) return null
  return request.kind === "Produce" && rules.txnOffsetCommit === "anonymous" ? null : { error }
}

/** A member receives the response to a commit, inside a transaction or not. If the group has gone on, it has lost its partition. */
export function receiveOffsetResponse(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  { request, atLeader }: TxnCall,
  { error }: TxnResponse,
): void {
  const committed = offsetIn(request)
  if (committed === null) return
  const { member, offset } = committed
  const { group } = draft.history
  // For the properties, the history keeps the acknowledged commit that is last in the log, which must survive.
  if (error === null && atLeader?.stage === "appended" && atLeader.offset > (group.acknowledged?.at ?? -1))
    group.acknowledged = { at: atLeader.offset, leaderEpoch: atLeader.leaderEpoch, offset }
  if (error === null && atLeader) noteCoordinator(transactions, draft, member, atLeader.leaderEpoch)
  if (error !== null && request.kind === "OffsetCommit") group.failed = committed
  if (isMemberError(error))
    Object.assign(draft.members[member] ?? {}, { isOwner: false, position: null, hasMoved: false })
}

/** The transaction for an input has ended. An abort does not move the consumer back, so the application must do that. */
export function endProcessing(
  { rules, onEnd }: TransactionSetup,
  draft: Draft<TransactionalState>,
  member: ProducerNumber,
  result: TxnResult,
): void {
  onEnd?.(draft, member, result)
  const own = draft.members[member]
  if (!own || own.input === null || rules.application !== "exactly-once") return
  own.input = null
  if (result === "abort" && rules.afterAbort === "rewinds") own.position = null
}

/** With the fix of `stale-offset`, a member remembers the newest coordinator that it has heard from. */
export function noteCoordinator(
  { rules }: TransactionSetup,
  draft: Draft<TransactionalState>,
  member: ProducerNumber,
  leaderEpoch: number,
): void {
  const own = draft.members[member]
  if (own && leaderEpoch > (own.coordinatorEpoch ?? 0) && rules.offsetFetch === "noOlderCoordinator")
    own.coordinatorEpoch = leaderEpoch
}

/**
 * Whether a commit continues waiting although its coordinator's leadership has ended (KAFKA-20634). A crash always ends
 * it: with replicas, a broker `connects` to itself only while it serves requests.
 */
export const outlivesLeadership = (
  { logs, rules }: TransactionSetup,
  state: TransactionalView,
  { request, atLeader }: TxnCall,
): boolean =>
  offsetIn(request) !== null &&
  atLeader?.stage === "appended" &&
  rules.waitingCommits === "answeredAsFollower" &&
  logs.connects(state, atLeader.broker, atLeader.broker)
