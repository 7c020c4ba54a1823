import type { BrokerId } from "../../model/broker/ids.ts"
import type { OpenCluster } from "../../model/served/cluster.ts"
import { refusalAtRest, refusalOnArrival } from "../../model/served/retriable-errors.ts"
import { send } from "../../model/transactions/calls.ts"
import { isBusy } from "../../model/transactions/coordinator/decision.ts"
import { newIdentity } from "../../model/transactions/coordinator/init-producer-id.ts"
import type { Place } from "../../model/transactions/coordinator/writes.ts"
import type { Identity, TransactionalId } from "../../model/transactions/entries.ts"
import type { CoordinatorRequest, OutsideAnswer, Produce, WriteTxnMarkers } from "../../model/transactions/requests.ts"
import { forgetEndedLeaderships } from "../../model/transactions/resignations.ts"
import type { CallName } from "../../model/transactions/state.ts"
import { outsideCall } from "../../model/transactions/transactions.ts"
import { attempt, type Steps } from "./steps.ts"
import { Tickets } from "./tickets.ts"

export interface TransactionResult extends OutsideAnswer {
  /** The offset of the last record of the appended batch. */
  readonly lastOffset?: number
}

const handlers = {
  InitProducerId: "HandleInitProducerId",
  AddPartitionsToTxn: "HandleAddPartitions",
  EndTxn: "HandleEndTxn",
  Produce: "ReceiveRecord",
  WriteTxnMarkers: "AppendMarker",
} as const

/** Takes the steps of transactions, for the requests and ids that have something in flight. */
export class TransactionCalls {
  readonly #open: OpenCluster
  readonly #tickets = new Tickets<CallName, TransactionResult>()
  /** Ids that may have a request, a write or markers in flight. */
  readonly #busy = new Set<TransactionalId>()
  #count = 0

  constructor(open: OpenCluster) {
    this.#open = open
  }

  /** A request arrives at a broker. The response comes while the cluster settles. */
  submit(broker: BrokerId, request: CoordinatorRequest | Produce | WriteTxnMarkers): Promise<TransactionResult> {
    this.#count += 1
    const call = outsideCall(this.#count)
    send(this.#open.state, call, Object.freeze(request))
    this.#busy.add(request.id)
    if (attempt(this.#open, handlers[request.kind], { call, broker })) return this.#tickets.wait(call, broker)
    delete this.#open.state.calls[call]
    return Promise.resolve(refusalOnArrival(this.#open, broker, request))
  }

  newIdentity(): Identity {
    return newIdentity(this.#open.state)
  }

  timeOut(place: Place): void {
    this.#busy.add(place.id)
    attempt(this.#open, "TimeOutTransaction", place)
  }

  /** Coordinators resign and load. */
  followLeaders(): void {
    const { transactions, state } = this.#open
    forgetEndedLeaderships(transactions, state)
    for (const broker of transactions.logs.brokers)
      if (attempt(this.#open, "LoadCoordinator", { broker }))
        for (const id of Object.keys(state.coordinators[broker]?.ids ?? {})) this.#busy.add(id)
  }

  /** One round. Returns whether it took a step. */
  advance(): boolean {
    if (this.#busy.size === 0) return false
    const { state } = this.#open
    const { brokers } = this.#open.kraft.kafka
    let hasMoved = false
    const take = <Name extends keyof Steps>(actions: readonly Name[], choice: Steps[Name]): void => {
      for (const action of actions) if (attempt(this.#open, action, choice)) hasMoved = true
    }
    for (const call of Object.keys(state.calls)) {
      for (const broker of brokers) take(["VerifyPartition", "AppendMarker"], { call, broker })
      take(["AppendVerifiedRecord", "AcknowledgeAppend", "SkipUnknownPartition"], { call })
    }
    for (const id of this.#busy)
      for (const broker of brokers) take(["ApplyTransactionState", "CompleteTransaction"], { broker, id })
    return hasMoved
  }

  /** Hands out the responses, once no step is possible. */
  collect(): void {
    if (this.#busy.size === 0) return
    const { state } = this.#open
    for (const { call, atLeader, ...result } of state.outbox?.splice(0) ?? [])
      this.#tickets.answer(call, atLeader?.stage === "appended" ? { ...result, lastOffset: atLeader.offset } : result)
    for (const id of this.#busy)
      if (!Object.values(state.coordinators).some((one) => one?.ids[id] && isBusy(one.ids[id]))) this.#busy.delete(id)
    for (const [name, call] of Object.entries(state.calls)) {
      const refusal = call && this.#tickets.waiting.has(name) && refusalAtRest(this.#open, call)
      if (refusal) this.#tickets.answer(name, refusal)
      if (refusal || call === null) delete state.calls[name]
      else this.#busy.add(call.request.id)
    }
  }
}
