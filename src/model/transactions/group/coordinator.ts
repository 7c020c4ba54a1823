import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { type CallArrival, callOf, isInFlight, listArrivals } from "../calls.ts"
import { offsetsLog } from "../entries.ts"
import { committedOffset, hasPendingOffset } from "../offsets/offsets-log.ts"
import { validateGroupOffset } from "../offsets/responses.ts"
import { awaitCommit, respond } from "../responses.ts"
import type { CallName, TransactionalState } from "../state.ts"
import { producerCall, type TransactionSetup } from "../transactions.ts"
import { contacts, isIdle, type MemberAndCoordinator } from "./membership.ts"

/**
 * What the group coordinator does outside transactions. Like any leader, it responds to a write once that is committed.
 * The group reads one input partition. A member fetches the committed offset when it believes that it owns that
 * partition and has no `position` yet. With an unreleased fix it remembers the newest `coordinatorEpoch` that it has
 * seen, and refuses an older coordinator.
 */
export function groupCoordinatorActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  const { logs, rules, calls } = transactions
  return [
    // The response waits until all that the coordinator has written is committed. It names no member, and writes nothing.
    action<TransactionalState, MemberAndCoordinator>("FetchOffset", {
      kind: "protocol",
      cites: ["offsets.coordinator", "offsets.stable-fetch", "offsets.any-coordinator", "offsets.start"],
      choices: contacts(transactions),
      guard(state, { member, broker }) {
        const own = state.members[member]
        if (!own?.isOwner || own.position !== null || !isIdle(state, member)) return false
        const log = logs.leader(state, broker, offsetsLog)
        if (log === null || log.highWatermark < log.entries.length || log.leaderEpoch < (own.coordinatorEpoch ?? 0))
          return false
        return !hasPendingOffset(current(log.entries)) || rules.pendingOffsets === "ignored"
      },
      effect(draft, { member, broker }) {
        const committed = committedOffset(current(logs.leader(draft, broker, offsetsLog)?.entries ?? []))
        const position = committed?.offset ?? (rules.offsetReset === "earliest" ? 0 : rules.inputs)
        Object.assign(draft.members[member] ?? {}, { position })
      },
    }),
    action<TransactionalState, CallArrival>("HandleOffsetCommit", {
      kind: "protocol",
      cites: ["offsets.coordinator", "offsets.commit"],
      choices: listArrivals(transactions, [...calls.producers, ...calls.late]),
      guard: (state, { call, broker }) =>
        isInFlight(callOf(state, call, "OffsetCommit")) &&
        logs.leader(state, broker, offsetsLog) !== null &&
        logs.takesWrites(state, broker, offsetsLog),
      effect(draft, { call, broker }) {
        const request = current(callOf(draft, call, "OffsetCommit")?.request)
        if (request === undefined) return
        const refusal = validateGroupOffset(transactions, draft, broker, request)
        if (refusal !== null) {
          respond(transactions, draft, call, refusal)
          return
        }
        const offset = logs.append(draft, broker, offsetsLog, [request.committed])
        awaitCommit(transactions, draft, { call, broker }, offsetsLog, offset)
      },
    }),
    // The record stays in the log and in memory. The consumer has no time left to try again.
    action<TransactionalState, { readonly call: CallName }>("TimeOutOffsetCommit", {
      kind: "fault",
      spends: "stateWriteTimeouts",
      cites: ["offsets.coordinator"],
      choices: transactions.members.map((member) => ({ call: producerCall(member) })),
      guard: (state, { call }) => callOf(state, call, "OffsetCommit")?.atLeader?.stage === "appended",
      effect: (draft, { call }) => respond(transactions, draft, call, { error: "COORDINATOR_NOT_AVAILABLE" }),
    }),
  ]
}
