import type { BrokerId } from "../../model/broker/ids.ts"
import { isUp } from "../../model/broker/liveness.ts"
import type { ClientMessage, ProduceError } from "../../model/broker/messages.ts"
import { brokerProcess } from "../../model/broker/names.ts"
import { appendAsLeader } from "../../model/broker/replica/append.ts"
import { linkName } from "../../model/network/state.ts"
import { type OpenCluster, outsideClient } from "../../model/served/cluster.ts"
import { Tickets } from "./tickets.ts"

export type Write = Extract<ClientMessage, { kind: "Produce" }>

/** A broker that stops sends no response. `NETWORK_EXCEPTION` is a client's name for that. */
export type WriteError = ProduceError | "NETWORK_EXCEPTION"

/** The batches outside transactions that wait for their replicas. */
export class Writes {
  readonly #open: OpenCluster
  readonly #tickets = new Tickets<number, WriteError | null>()

  constructor(open: OpenCluster) {
    this.#open = open
  }

  async submit(broker: BrokerId, request: Write): Promise<number | WriteError> {
    const result = appendAsLeader(this.#open.kraft.kafka, this.#open.state, broker, outsideClient, request)
    if (typeof result === "string" || request.acks !== "all") return result
    return (await this.#tickets.wait(request.value, broker)) ?? result
  }

  /** Hands out the responses that brokers have sent. */
  collect(): void {
    if (this.#tickets.waiting.size === 0) return
    const { state, kraft } = this.#open
    for (const broker of kraft.kafka.brokers) {
      for (const message of state.clientChannels[linkName(brokerProcess(broker), outsideClient)]?.splice(0) ?? [])
        if (message.kind === "ProduceResponse") this.#tickets.answer(message.value, message.error)
      if (!isUp(state, broker)) this.#tickets.answerAllAt(broker, "NETWORK_EXCEPTION")
    }
  }
}
