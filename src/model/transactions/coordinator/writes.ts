/**
 * How the transaction coordinator changes the state of a transactional id. It appends the new state to
 * `__transaction_state`, and keeps it as `pending`. Only when that record is committed does it update its memory, send
 * the markers of a prepared transaction, and respond. An id has at most one pending write. If the write times out, the
 * record stays in the log although the coordinator forgets it, so the log and the memory can differ.
 */
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { moveCall, retry } from "../calls.ts"
import { type TransactionalId, type TransactionMetadata, transactionLog } from "../entries.ts"
import { noteTransition, noteWrite } from "../history.ts"
import { isCommitted } from "../logs.ts"
import type { RetriableError } from "../requests.ts"
import { respondAsCoordinator } from "../responses.ts"
import type {
  CachedTransaction,
  CallName,
  PendingWrite,
  TransactionalState,
  TransactionalView,
  TransactionVersion,
} from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { protocolAt, versionAt } from "../versions.ts"
import { preparedResult, type TxnDecision, type TxnDecisionContext } from "./decision.ts"
import { sendMarkers } from "./markers.ts"

/** One transactional id at one coordinator. */
export interface CoordinatorAndId {
  readonly broker: BrokerId
  readonly id: TransactionalId
}

export const listCoordinatorsAndIds = ({ logs, ids }: TransactionSetup): readonly CoordinatorAndId[] =>
  logs.brokers.flatMap((broker) => ids.map((id) => ({ broker, id })))

export const knownAt = (state: TransactionalView, { broker, id }: CoordinatorAndId): CachedTransaction | undefined =>
  state.coordinators[broker]?.ids[id]

export const createDecisionContext = (
  { rules }: TransactionSetup,
  state: TransactionalView,
  place: CoordinatorAndId,
): TxnDecisionContext => ({
  rules,
  protocol: protocolAt(versionAt(state, place.broker)),
  known: current(knownAt(state, place)),
  freshId: state.issued.producerIds + 1,
})

/** Why a coordinator can only tell the sender to try again. Null if it can carry out its decision. */
export function findRetriableError(
  { logs, rules }: TransactionSetup,
  state: TransactionalView,
  broker: BrokerId,
  decision: TxnDecision,
): RetriableError | null {
  if (decision.write !== undefined)
    return logs.takesWrites(state, broker, transactionLog) ? null : "COORDINATOR_NOT_AVAILABLE"
  if (decision.answer.error === "CONCURRENT_TRANSACTIONS") return decision.answer.error
  if (rules.loadedState === "confirmed") return null
  const log = logs.leader(state, broker, transactionLog)
  return log?.highWatermark === log?.entries.length ? null : "COORDINATOR_LOAD_IN_PROGRESS"
}

/**
 * The coordinator writes first, and remembers once the write is committed
 * (TransactionStateManager.appendTransactionToLog). A decision without `write` responds at once, and a `write` of null
 * deletes the id. `remember` is a change that applies to the memory at once, and `illegal` is a transition at which
 * Kafka would throw, which is recorded for the properties. `call` names the request that waits for the response.
 */
export function applyDecision(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  { broker, id }: CoordinatorAndId,
  { answer, write, remember, illegal }: TxnDecision,
  call: CallName | null = null,
): void {
  const coordinator = draft.coordinators[broker]
  if (!coordinator) return
  if (remember) coordinator.ids[id] = { ...remember, pending: null } as Draft<CachedTransaction>
  if (illegal) draft.history.illegalTransition = { id, ...illegal }
  if (write === undefined) {
    if (call !== null) respondAsCoordinator(transactions, draft, call, answer)
    return
  }
  // If the decision has used `freshId`, that producer id is now taken.
  const newestId = write?.nextId ?? write?.producerId ?? 0
  if (newestId > draft.issued.producerIds) draft.issued.producerIds = newestId
  const version = versionAt(draft, broker)
  if (write !== null && isUnwritable(transactions, version, write)) {
    failWrite(transactions, draft, { broker, id }, call)
    return
  }
  noteTransition(draft, transactions.rules, id, coordinator.ids[id]?.state, write)
  const state = write && toStoredState(transactions, version, write)
  const offset = transactions.logs.append(draft, broker, transactionLog, [{ kind: "state", id, state }])
  const pending: PendingWrite = { next: write, offset, call, answer }
  coordinator.ids[id] = { ...current(coordinator.ids[id]), pending } as Draft<CachedTransaction>
  const request = call === null ? undefined : draft.calls[call]?.request
  if (call === null || request === undefined || write === null) return
  moveCall(draft, call, { atCoordinator: broker })
  noteWrite(draft, request, { status: write.status, offset, leaderEpoch: coordinator.epoch })
}

/** A record of version 0 has no field for the protocol (TransactionLog.valueToBytes). */
const isUnwritable = ({ rules }: TransactionSetup, version: TransactionVersion, state: TransactionMetadata): boolean =>
  version === 0 && state.protocol === "KIP-890" && rules.recordAtVersionZero === "fails"

/**
 * A write that throws. The exception skips the code that drops the pending change, so the id stays busy until the
 * coordinator next loads its log.
 */
function failWrite(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  { broker, id }: CoordinatorAndId,
  call: CallName | null,
): void {
  const known = draft.coordinators[broker]?.ids[id]
  if (known) known.isStuck = true
  if (call !== null) respondAsCoordinator(transactions, draft, call, { error: "UNSUPPORTED_VERSION" })
}

/** The part of a state that its record holds (TransactionLog.valueToBytes). */
function toStoredState(
  { rules }: TransactionSetup,
  version: TransactionVersion,
  state: TransactionMetadata,
): TransactionMetadata {
  const isVersionZero = version === 0 && state.protocol === "KIP-98"
  const omitsIds =
    (state.previousId ?? state.nextId) !== null && (isVersionZero || rules.storedProducerIds === "present")
  return { ...state, lastEpoch: null, ...(omitsIds && { previousId: null, nextId: null }) }
}

/** The request that still waits for a write. Its sender may have given up, and have sent another since. */
function findWaitingCall(
  state: TransactionalView,
  { broker, id }: CoordinatorAndId,
  { call }: PendingWrite,
): CallName | null {
  const waiting = call === null ? null : state.calls[call]
  return waiting?.atCoordinator === broker && waiting.request.id === id ? call : null
}

export const writeActions = (transactions: TransactionSetup): readonly Action<TransactionalState>[] => [
  action<TransactionalState, CoordinatorAndId>("ApplyTransactionState", {
    kind: "protocol",
    cites: ["transactions.state-writes", "transactions.stored-state"],
    choices: listCoordinatorsAndIds(transactions),
    guard(state, place) {
      const pending = knownAt(state, place)?.pending
      return !!pending && isCommitted(transactions.logs, state, place.broker, transactionLog, pending.offset)
    },
    effect(draft, place) {
      const ids = draft.coordinators[place.broker]?.ids
      const pending = current(knownAt(draft, place)?.pending)
      if (!ids || !pending) return
      if (pending.next === null) delete ids[place.id]
      else ids[place.id] = { state: pending.next, pending: null } as Draft<CachedTransaction>
      sendMarkers(transactions, draft, place, pending.offset)
      const call = findWaitingCall(draft, place, pending)
      if (call !== null) respondAsCoordinator(transactions, draft, call, pending.answer)
    },
  }),
  // The record stays in the log. This coordinator forgets the change, but the next one loads it and acts on it.
  action<TransactionalState, CoordinatorAndId>("TimeOutStateWrite", {
    kind: "fault",
    spends: "stateWriteTimeouts",
    cites: ["transactions.failed-state-write"],
    choices: listCoordinatorsAndIds(transactions),
    guard: (state, place) => !!knownAt(state, place)?.pending,
    effect(draft, place) {
      const known = draft.coordinators[place.broker]?.ids[place.id]
      if (!known?.pending) return
      const call = findWaitingCall(draft, place, known.pending)
      if (staysPending(transactions, known)) known.isStuck = true
      known.pending = null
      if (call !== null) retry(draft, call, "COORDINATOR_NOT_AVAILABLE")
    },
  }),
]

/** Older coordinators did not drop every change that had failed. A change to a Complete state is repeated in any case. */
const staysPending = ({ rules }: TransactionSetup, { state, pending }: CachedTransaction): boolean =>
  preparedResult(state) === null &&
  (rules.failedStateWrite === "staysPending" || (rules.failedStateWrite === "keepsExpiry" && pending?.next === null))
