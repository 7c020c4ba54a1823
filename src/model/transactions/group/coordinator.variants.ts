import { type Action, action } from "../../../engine/model.ts"
import { type CallArrival, listArrivals, retry } from "../calls.ts"
import { offsetsLog } from "../entries.ts"
import { offsetIn } from "../offsets/responses.ts"
import { success } from "../requests.ts"
import { respond } from "../responses.ts"
import type { CallName, TransactionalState, TransactionalView } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"

/** KAFKA-20634: a coordinator whose broker has become a follower keeps its waiting commits until it is unloaded. */
export function deposedCoordinatorActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  const { logs, calls } = transactions
  // Where an offset commit waits, if it was appended in a leader epoch that has ended for that broker. Otherwise null.
  const leftWaiting = (state: TransactionalView, call: CallName) => {
    const { request, atLeader } = state.calls[call] ?? {}
    if (request === undefined || offsetIn(request) === null || atLeader?.stage !== "appended") return null
    return logs.leader(state, atLeader.broker, offsetsLog)?.leaderEpoch === atLeader.leaderEpoch ? null : atLeader
  }
  return [
    // The follower has truncated its log, and has got this high watermark from the new leader.
    action<TransactionalState, CallArrival>("AnswerAsFollower", {
      kind: "protocol",
      cites: ["offsets.deposed-coordinator"],
      choices: listArrivals(transactions, calls.producers),
      guard(state, { call, broker }) {
        const waiting = leftWaiting(state, call)
        const log = waiting && logs.leader(state, broker, offsetsLog)
        if (!waiting || !log || log.leaderEpoch <= waiting.leaderEpoch) return false
        return log.highWatermark > waiting.offset && logs.connects(state, waiting.broker, broker)
      },
      effect: (draft, { call }) => respond(transactions, draft, call, success),
    }),
    action<TransactionalState, { readonly call: CallName }>("UnloadGroupCoordinator", {
      kind: "protocol",
      cites: ["offsets.deposed-coordinator"],
      choices: calls.producers.map((call) => ({ call })),
      guard: (state, { call }) => leftWaiting(state, call) !== null,
      effect: (draft, { call }) => retry(draft, call),
    }),
  ]
}
