/**
 * A late request is a copy of a request that is still on its way although its sender no longer waits for the response.
 * Late requests are kept in a fixed number of slots (`calls.late`), which keeps the state finite.
 */
import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import { type Action, action } from "../../engine/model.ts"
import { isInFlight, noteSent } from "./calls.ts"
import type { CallName, TransactionalState, TransactionalView } from "./state.ts"
import type { TransactionSetup } from "./transactions.ts"

export const hasRoomForLate = ({ calls }: TransactionSetup, state: TransactionalView): boolean =>
  calls.late.some((name) => !state.calls[name])

/**
 * Keeps a copy of a call whose sender no longer waits for it. It continues from where it is, unless it is in a log
 * already. A call is a request without a response yet, and `atLeader` says how far a partition leader has got with it.
 * The copy does not wait for a coordinator's write.
 */
export function keepAsLateRequest({ calls }: TransactionSetup, draft: Draft<TransactionalState>, name: CallName): void {
  const call = current(draft.calls[name])
  const free = calls.late.find((late) => !draft.calls[late])
  if (call && free !== undefined && call.atLeader?.stage !== "appended")
    draft.calls[free] = { ...call, atCoordinator: null }
}

/**
 * A sender loses its connection, and sends its request again. The other copy can arrive first, as if only its response was lost. It can
 * also arrive after later requests of the same sender.
 */
const repeat = (
  transactions: TransactionSetup,
  name: string,
  spends: string,
  calls: readonly CallName[],
): Action<TransactionalState> =>
  action<TransactionalState, { readonly call: CallName }>(name, {
    kind: "fault",
    spends,
    cites: ["transactions.late-requests"],
    choices: calls.map((call) => ({ call })),
    guard: (state, { call }) => isInFlight(state.calls[call]) && hasRoomForLate(transactions, state),
    effect(draft, { call }) {
      keepAsLateRequest(transactions, draft, call)
      noteSent(draft, call)
    },
  })

export const repeatActions = (transactions: TransactionSetup): readonly Action<TransactionalState>[] => [
  repeat(transactions, "RepeatRequest", "lateRequests", transactions.calls.producers),
  repeat(transactions, "RepeatMarker", "lateMarkers", transactions.calls.markers),
]
