import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import type { BrokerId } from "../broker/ids.ts"
import { hasBudget } from "../budgets.ts"
import { type RetriableError, type TxnRequest, verificationDelayed } from "./requests.ts"
import type { CallName, TransactionalState, TransactionalView, TxnCall } from "./state.ts"
import { isLateCall, isOutsideCall, type TransactionSetup } from "./transactions.ts"

/*
 * A call is a request of a transaction that has no response yet. Each has a fixed name after its sender, such as
 * `producer1`. A late call is a duplicate that nobody waits for, and an outside call comes from a real client.
 *
 * The network is simpler than that of plain clients. A request is addressed to the leader of a partition, and can
 * arrive at any broker that believes that it is that leader, so senders keep no metadata. An error after which the
 * sender would only retry is not a step: the request just stays in flight. A response arrives at once. A lost response
 * is modelled as a late copy of the request that arrives first (see late-requests.ts).
 */

type OfKind<Kind extends TxnRequest["kind"]> = Extract<TxnRequest, { kind: Kind }>

/** One request and the broker that it arrives at. */
export interface CallArrival {
  readonly call: CallName
  readonly broker: BrokerId
}

export const listArrivals = ({ logs }: TransactionSetup, calls: readonly CallName[]): readonly CallArrival[] =>
  calls.flatMap((call) => logs.brokers.map((broker) => ({ call, broker })))

/** The call of that name, if its request is of this kind. */
export function callOf<Kind extends TxnRequest["kind"]>(
  state: TransactionalView,
  name: CallName,
  kind: Kind,
): TxnCall<OfKind<Kind>> | null {
  const call = state.calls[name]
  return call?.request.kind === kind ? (call as TxnCall<OfKind<Kind>>) : null
}

/**
 * Whether a call is in the network, so that no partition leader (`atLeader`) and no coordinator (`atCoordinator`) is
 * working on it.
 */
export const isInFlight = <R extends TxnRequest>(
  call: TxnCall<R> | null | undefined,
): call is TxnCall<R> & { readonly atLeader: null; readonly atCoordinator: null } =>
  call?.atLeader === null && call.atCoordinator === null

export function send(draft: Draft<TransactionalState>, name: CallName, request: TxnRequest): void {
  draft.calls[name] = { request: current(request), atLeader: null, atCoordinator: null } as Draft<TxnCall>
}

/** Changes where a call is. */
export function moveCall(
  draft: Draft<TransactionalState>,
  name: CallName,
  place: Partial<Omit<TxnCall, "request">>,
): void {
  Object.assign(draft.calls[name] ?? {}, place)
}

/**
 * A record that has left its producer once may be in a log, so the producer can no longer reject it. `wasSent` matters
 * only to the faults of the budget `failedSends`, so without that budget it is left out of the state.
 */
export function noteSent(draft: Draft<TransactionalState>, name: CallName): void {
  const request = draft.calls[name]?.request
  if (request && "producer" in request && hasBudget(draft, "failedSends")) moveCall(draft, name, { wasSent: true })
}

/** After a retriable error, the sender sends its request again, if it still waits for the response. */
export function retry(
  draft: Draft<TransactionalState>,
  name: CallName,
  error: RetriableError = "NOT_COORDINATOR",
): void {
  const request = draft.calls[name]?.request
  if (isOutsideCall(name)) {
    const response = request?.kind === "Produce" && error !== "NOT_LEADER" ? verificationDelayed : { error }
    draft.outbox?.push({ ...response, call: name, atLeader: null })
    draft.calls[name] = null
    return
  }
  const isDead =
    request !== undefined && "producer" in request && draft.producers[request.producer]?.status === "crashed"
  if (isLateCall(name) || isDead) draft.calls[name] = null
  else moveCall(draft, name, { atLeader: null, atCoordinator: null })
  noteSent(draft, name)
}
