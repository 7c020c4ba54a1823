import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import type { PartitionName } from "../broker/ids.ts"
import { type Arrival, move, retry } from "./calls.ts"
import { receiveMarkerAnswer } from "./coordinator/markers.ts"
import { receiveOldMarkerAnswer } from "./coordinator/markers.variants.ts"
import { receiveOffsetAnswer } from "./group/answers.ts"
import { receiveAnswer } from "./producer/answers.ts"
import { type Answer, success } from "./requests.ts"
import type { CallName, Transactional } from "./state.ts"
import { isLateCall, isOutsideCall, type Transactions } from "./transactions.ts"

/** Ends a call, and gives its sender the response. Nobody waits for the response to a late request. */
export function answer(transactions: Transactions, draft: Draft<Transactional>, name: CallName, given: Answer): void {
  const call = current(draft.calls[name])
  if (!call) return
  const { request } = call
  if (given.error === "CONCURRENT_TRANSACTIONS") {
    retry(draft, name, given.error)
    return
  }
  draft.calls[name] = null
  if (isLateCall(name) && request.kind === "WriteTxnMarkers") receiveOldMarkerAnswer(transactions, draft, request)
  if (isOutsideCall(name)) draft.outbox?.push({ ...given, call: name, atLeader: call.atLeader })
  if (isLateCall(name) || isOutsideCall(name)) return
  receiveOffsetAnswer(transactions, draft, call, given)
  if (request.kind === "WriteTxnMarkers") receiveMarkerAnswer(draft, request, given)
  else if (request.kind !== "OffsetCommit") receiveAnswer(transactions, draft, request, given)
}

/** A request whose entry is in a leader's log waits for the high watermark. A late one ends at once. */
export function awaitCommit(
  transactions: Transactions,
  draft: Draft<Transactional>,
  { call, broker }: Arrival,
  partition: PartitionName,
  offset: number,
): void {
  const leaderEpoch = transactions.logs.leader(draft, broker, partition)?.leaderEpoch ?? 0
  if (isLateCall(call)) answer(transactions, draft, call, success)
  else move(draft, call, { atLeader: { broker, leaderEpoch, stage: "appended", offset } })
}

/** A coordinator responds to a producer, or the leader that has asked about a producer's record. */
export function answerAsCoordinator(
  transactions: Transactions,
  draft: Draft<Transactional>,
  name: CallName,
  given: Answer,
): void {
  const atLeader = draft.calls[name]?.atLeader
  if (!atLeader || atLeader.stage === "appended") answer(transactions, draft, name, given)
  else if (given.error === null)
    move(draft, name, { atLeader: { ...atLeader, stage: "verified" }, atCoordinator: null })
  else {
    const error = given.error === "PRODUCER_FENCED" ? "INVALID_PRODUCER_EPOCH" : given.error
    answer(transactions, draft, name, { error, isUnverified: true })
  }
}
