import type { BrokerId } from "../../../src/model/broker/ids.ts"
import { isUp } from "../../../src/model/broker/liveness.ts"
import type { ClientMessage, ProduceError } from "../../../src/model/broker/messages.ts"
import { brokerProcess } from "../../../src/model/broker/names.ts"
import { appendAsLeader } from "../../../src/model/broker/replica/append.ts"
import { linkName } from "../../../src/model/network/state.ts"
import { outsideClient, type ServedModel } from "../model/cluster.ts"
import { PendingRequests } from "./pending-requests.ts"

export type ProduceMessage = Extract<ClientMessage, { kind: "Produce" }>

/** A broker that stops sends no response. `NETWORK_EXCEPTION` is a client's name for that. */
export type ServedProduceError = ProduceError | "NETWORK_EXCEPTION"

/**
 * Appends the non-transactional batches of real producers, and holds each acks=all response until the model sends it.
 */
export class ProduceDriver {
  readonly #cluster: ServedModel
  readonly #pending = new PendingRequests<number, ServedProduceError | null>()

  constructor(cluster: ServedModel) {
    this.#cluster = cluster
  }

  /** Returns the batch's first offset, or an error. A write that waits for the ISR is identified by the number of its batch. */
  submit(broker: BrokerId, request: ProduceMessage): Promise<number | ServedProduceError> {
    const result = appendAsLeader(this.#cluster.kraft.kafka, this.#cluster.state, broker, outsideClient, request)
    if (typeof result === "string" || request.acks !== "all") return Promise.resolve(result)
    return this.#pending.wait(request.value, broker).then((error) => error ?? result)
  }

  /** Hands out the responses that brokers have sent. */
  collect(): void {
    if (this.#pending.waiting.size === 0) return
    const { state, kraft } = this.#cluster
    for (const broker of kraft.kafka.brokers) {
      const channel = state.clientChannels[linkName(brokerProcess(broker), outsideClient)] ?? []
      for (let message = channel.shift(); message !== undefined; message = channel.shift())
        if (message.kind === "ProduceResponse") this.#pending.respond(message.value, message.error)
      if (!isUp(state, broker)) this.#pending.respondToAllAt(broker, "NETWORK_EXCEPTION")
    }
  }
}
