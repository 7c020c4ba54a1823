import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { answerAsCoordinator } from "../answers.ts"
import { move, retry } from "../calls.ts"
import { type TransactionalId, type TransactionState, transactionLog } from "../entries.ts"
import { noteTransition, noteWrite } from "../history.ts"
import { isCommitted } from "../logs.ts"
import type { RetriableError } from "../requests.ts"
import type { CallName, KnownId, PendingWrite, Transactional, View } from "../state.ts"
import type { Transactions } from "../transactions.ts"
import { type Context, type Decision, preparedResult } from "./decision.ts"
import { sendMarkers } from "./markers.ts"

/** One transactional id at one coordinator. */
export interface Place {
  readonly broker: BrokerId
  readonly id: TransactionalId
}

export const places = ({ logs, ids }: Transactions): readonly Place[] =>
  logs.brokers.flatMap((broker) => ids.map((id) => ({ broker, id })))

export const knownAt = (state: View, { broker, id }: Place): KnownId | undefined => state.coordinators[broker]?.ids[id]

export const contextAt = ({ rules }: Transactions, state: View, place: Place): Context => ({
  rules,
  known: current(knownAt(state, place)),
  freshId: state.issued.producerIds + 1,
})

/** Why a coordinator can only tell the sender to try again. Null if it can carry out its decision. */
export function obstacleTo(
  { logs, rules }: Transactions,
  state: View,
  broker: BrokerId,
  decision: Decision,
): RetriableError | null {
  if (decision.write !== undefined)
    return logs.takesWrites(state, broker, transactionLog) ? null : "COORDINATOR_NOT_AVAILABLE"
  if (decision.answer.error === "CONCURRENT_TRANSACTIONS") return decision.answer.error
  if (rules.loadedState === "confirmed") return null
  const log = logs.leader(state, broker, transactionLog)
  return log?.highWatermark === log?.entries.length ? null : "COORDINATOR_LOAD_IN_PROGRESS"
}

/** The coordinator writes first, and remembers once the write is committed (TransactionStateManager.appendTransactionToLog). */
export function carryOut(
  transactions: Transactions,
  draft: Draft<Transactional>,
  { broker, id }: Place,
  { answer, write, remember, illegal }: Decision,
  call: CallName | null = null,
): void {
  const coordinator = draft.coordinators[broker]
  if (!coordinator) return
  if (remember) coordinator.ids[id] = { ...remember, pending: null } as Draft<KnownId>
  if (illegal) draft.history.illegalTransition = { id, ...illegal }
  if (write === undefined) {
    if (call !== null) answerAsCoordinator(transactions, draft, call, answer)
    return
  }
  noteTransition(draft, transactions.rules, id, coordinator.ids[id]?.state, write)
  const state = write && asStored(transactions, write)
  const offset = transactions.logs.append(draft, broker, transactionLog, [{ kind: "state", id, state }])
  const pending: PendingWrite = { next: write, offset, call, answer }
  coordinator.ids[id] = { ...current(coordinator.ids[id]), pending } as Draft<KnownId>
  const newestId = write?.nextId ?? write?.producerId ?? 0
  if (newestId > draft.issued.producerIds) draft.issued.producerIds = newestId
  const request = call === null ? undefined : draft.calls[call]?.request
  if (call === null || request === undefined || write === null) return
  move(draft, call, { atCoordinator: broker })
  noteWrite(draft, request, { status: write.status, offset, leaderEpoch: coordinator.epoch })
}

/** The part of a state that its record holds (TransactionLog.valueToBytes). */
function asStored({ rules }: Transactions, state: TransactionState): TransactionState {
  const omitsIds = (state.previousId ?? state.nextId) !== null && rules.storedProducerIds === "present"
  return { ...state, lastEpoch: null, ...(omitsIds && { previousId: null, nextId: null }) }
}

/** The request that still waits for a write. Its sender may have given up, and have sent another since. */
function waitingFor(state: View, { broker, id }: Place, { call }: PendingWrite): CallName | null {
  const waiting = call === null ? null : state.calls[call]
  return waiting?.atCoordinator === broker && waiting.request.id === id ? call : null
}

export const writeActions = (transactions: Transactions): readonly Action<Transactional>[] => [
  action<Transactional, Place>("ApplyTransactionState", {
    kind: "protocol",
    cites: ["transactions.state-writes", "transactions.stored-state"],
    choices: places(transactions),
    guard(state, place) {
      const pending = knownAt(state, place)?.pending
      return !!pending && isCommitted(transactions.logs, state, place.broker, transactionLog, pending.offset)
    },
    effect(draft, place) {
      const ids = draft.coordinators[place.broker]?.ids
      const pending = current(knownAt(draft, place)?.pending)
      if (!ids || !pending) return
      if (pending.next === null) delete ids[place.id]
      else ids[place.id] = { state: pending.next, pending: null } as Draft<KnownId>
      sendMarkers(transactions, draft, place, pending.offset)
      const call = waitingFor(draft, place, pending)
      if (call !== null) answerAsCoordinator(transactions, draft, call, pending.answer)
    },
  }),
  // The record stays in the log. This coordinator forgets it, and the next one obeys it.
  action<Transactional, Place>("TimeOutStateWrite", {
    kind: "fault",
    spends: "stateWriteTimeouts",
    cites: ["transactions.failed-state-write"],
    choices: places(transactions),
    guard: (state, place) => !!knownAt(state, place)?.pending,
    effect(draft, place) {
      const known = draft.coordinators[place.broker]?.ids[place.id]
      if (!known?.pending) return
      const call = waitingFor(draft, place, known.pending)
      if (staysPending(transactions, known)) known.isStuck = true
      known.pending = null
      if (call !== null) retry(draft, call, "COORDINATOR_NOT_AVAILABLE")
    },
  }),
]

/** Older coordinators did not drop every change that had failed. A change to a Complete state is repeated in any case. */
const staysPending = ({ rules }: Transactions, { state, pending }: KnownId): boolean =>
  preparedResult(state) === null &&
  (rules.failedStateWrite === "staysPending" || (rules.failedStateWrite === "keepsExpiry" && pending?.next === null))
