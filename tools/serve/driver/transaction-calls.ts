import type { BrokerId } from "../../../src/model/broker/ids.ts"
import { send } from "../../../src/model/transactions/calls.ts"
import { isBusy } from "../../../src/model/transactions/coordinator/decision.ts"
import { newIdentity } from "../../../src/model/transactions/coordinator/init-producer-id.ts"
import type { CoordinatorAndId } from "../../../src/model/transactions/coordinator/writes.ts"
import type { ProducerIdAndEpoch, TransactionalId } from "../../../src/model/transactions/entries.ts"
import type {
  CoordinatorRequest,
  ExternalTxnResponse,
  TxnProduce,
  WriteTxnMarkers,
} from "../../../src/model/transactions/requests.ts"
import { forgetEndedLeaderships } from "../../../src/model/transactions/resignations.ts"
import type { CallName } from "../../../src/model/transactions/state.ts"
import { outsideCall } from "../../../src/model/transactions/transactions.ts"
import type { ServedModel } from "../model/cluster.ts"
import { rejectAtRest, rejectOnArrival } from "../model/retriable-errors.ts"
import { PendingRequests } from "./pending-requests.ts"
import { type ServedSteps, tryStep } from "./steps.ts"

export interface TransactionCallResult extends ExternalTxnResponse {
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

/**
 * Hands the transactional requests of real clients to the model, takes its steps for them, and resolves their
 * responses. It tries only the requests and transactional ids that have something in flight.
 */
export class TransactionRequestDriver {
  readonly #cluster: ServedModel
  readonly #pending = new PendingRequests<CallName, TransactionCallResult>()
  /** Ids that may have a request, a write or markers in flight. */
  readonly #busy = new Set<TransactionalId>()
  #count = 0

  constructor(cluster: ServedModel) {
    this.#cluster = cluster
  }

  /** A request arrives at a broker. The response comes while the cluster settles. */
  submit(broker: BrokerId, request: CoordinatorRequest | TxnProduce | WriteTxnMarkers): Promise<TransactionCallResult> {
    this.#count += 1
    const call = outsideCall(this.#count)
    send(this.#cluster.state, call, Object.freeze(request))
    this.#busy.add(request.id)
    if (tryStep(this.#cluster, handlers[request.kind], { call, broker })) return this.#pending.wait(call, broker)
    delete this.#cluster.state.calls[call]
    return Promise.resolve(rejectOnArrival(this.#cluster, broker, request))
  }

  newIdentity(): ProducerIdAndEpoch {
    return newIdentity(this.#cluster.state)
  }

  timeOut(place: CoordinatorAndId): void {
    this.#busy.add(place.id)
    tryStep(this.#cluster, "TimeOutTransaction", place)
  }

  /** Coordinators resign and load. */
  followLeaders(): void {
    const { transactions, state } = this.#cluster
    forgetEndedLeaderships(transactions, state)
    for (const broker of transactions.logs.brokers)
      if (tryStep(this.#cluster, "LoadCoordinator", { broker }))
        for (const id of Object.keys(state.coordinators[broker]?.ids ?? {})) this.#busy.add(id)
  }

  /** One round. Returns whether it took a step. */
  advance(): boolean {
    if (this.#busy.size === 0) return false
    const { state } = this.#cluster
    const { brokers } = this.#cluster.kraft.kafka
    let hasMoved = false
    const take = <Name extends keyof ServedSteps>(actions: readonly Name[], choice: ServedSteps[Name]): void => {
      for (const action of actions) if (tryStep(this.#cluster, action, choice)) hasMoved = true
    }
    for (const call of Object.keys(state.calls)) {
      for (const broker of brokers) take(["VerifyPartition", "AppendMarker"], { call, broker })
      take(["AppendVerifiedRecord", "AcknowledgeAppend", "SkipUnknownPartition"], { call })
    }
    for (const id of this.#busy)
      for (const broker of brokers) take(["ApplyTransactionState", "CompleteTransaction"], { broker, id })
    return hasMoved
  }

  /**
   * Hands out the responses in the model's `outbox`, once no step is possible. A call is a request in flight.
   * `rejectAtRest` gives the error for one that can make no more progress, and the others keep their id busy.
   */
  collect(): void {
    if (this.#busy.size === 0) return
    const { state } = this.#cluster
    for (const { call, atLeader, ...result } of state.outbox?.splice(0) ?? [])
      this.#pending.respond(call, atLeader?.stage === "appended" ? { ...result, lastOffset: atLeader.offset } : result)
    for (const id of this.#busy)
      if (!Object.values(state.coordinators).some((one) => one?.ids[id] && isBusy(one.ids[id]))) this.#busy.delete(id)
    for (const [name, call] of Object.entries(state.calls)) {
      const refusal = call && this.#pending.waiting.has(name) && rejectAtRest(this.#cluster, call)
      if (refusal) this.#pending.respond(name, refusal)
      if (refusal || call === null) delete state.calls[name]
      else this.#busy.add(call.request.id)
    }
  }
}
