// The "first protocol" is the transaction protocol before KIP-890, which a client selects by using older API versions.
// A request goes through the client's `record` if the history must show it, and otherwise through `send`.

import { setTimeout as sleep } from "node:timers/promises"
import { firstProtocol } from "../../kafka/apis/transactions.ts"
import type { CallOptions } from "../../kafka/connection.ts"
import type { Api } from "../../kafka/messages.ts"
import type { RecordedOutcome } from "../history.ts"
import type { KafkaCall, TopicPartitionName } from "./calls/call.ts"
import type { PartitionPosition } from "./calls/logs.ts"
import { addGroup, addPartition, endTransaction, initProducer, sendOffset } from "./calls/transactions.ts"
import { ProducerEpoch } from "./producer-epoch.ts"
import type { KafkaRouter } from "./router.ts"

/** For CONCURRENT_TRANSACTIONS, which lasts only until the previous transaction has its markers. */
const retries = { count: 20, backoffMs: 50 }

/**
 * A producer with a transactional id. Each method returns whether it succeeded.
 *
 * In the first protocol, a request that arrives late acts on the next transaction (KAFKA-17754). So after any failure this
 * producer is not ready until `init` has given it a new epoch.
 */
export class RecordingTransactionalProducer {
  readonly #router: KafkaRouter
  readonly #hasKip890: boolean
  readonly #timeout: number | undefined
  readonly #added = new Set<TopicPartitionName>()
  #epoch: ProducerEpoch
  #isReady = false
  #hasBegun = false

  constructor(router: KafkaRouter, transactionalId: string, hasKip890: boolean, timeout?: number) {
    this.#timeout = timeout
    this.#router = router
    this.#hasKip890 = hasKip890
    this.#epoch = new ProducerEpoch(transactionalId)
  }

  get isReady(): boolean {
    return this.#isReady
  }

  /** Once this has succeeded, all earlier transactions of the id have their markers. */
  async init(): Promise<boolean> {
    return (await this.#init()).type === "ok"
  }

  /** Ends the transaction that this producer may have left open. */
  async settle(): Promise<RecordedOutcome<unknown>> {
    return this.#hasBegun ? this.#init() : { type: "ok" }
  }

  async #init(): Promise<RecordedOutcome<unknown>> {
    const response = await this.#ask("record", initProducer(this.#epoch.instance.transactionalId, this.#timeout))
    if (response.type === "ok") this.#become(response.producer)
    this.#isReady = response.type === "ok"
    return response
  }

  async begin(): Promise<void> {
    this.#hasBegun = true
    this.#added.clear()
    await this.#router.client.recordWork("begin", {}, async () => ({ type: "ok" }))
  }

  async produce(partition: TopicPartitionName, count: number, input?: PartitionPosition): Promise<boolean> {
    if (!this.#added.has(partition) && !(await this.#add(addPartition(this.#epoch.instance, partition)))) return false
    this.#added.add(partition)
    const { client } = this.#router
    const call = this.#inProtocol(this.#epoch.nextBatch(partition, client.newValues(count), { input }))
    const response = await this.#try(() => this.#router.atLeader(partition, (leader) => client.record(leader, call)))
    return response.type === "ok"
  }

  async sendOffset(group: string, position: PartitionPosition): Promise<boolean> {
    if (!(await this.#add(addGroup(this.#epoch.instance, group)))) return false
    const call = this.#inProtocol(sendOffset(this.#epoch.instance, group, position))
    const send = (coordinator: number) => this.#router.client.record(coordinator, call)
    return (await this.#try(() => this.#router.atCoordinator("group", group, send))).type === "ok"
  }

  async end(how: "commit" | "abort", options: CallOptions = {}): Promise<boolean> {
    const response = await this.#ask("record", { ...endTransaction(this.#epoch.instance, how), ...options })
    if (response.type === "ok" && this.#hasKip890) this.#become(response.producer)
    return response.type === "ok"
  }

  #become(producer: { readonly id: string; readonly epoch: number }): void {
    this.#epoch = new ProducerEpoch(this.#epoch.instance.transactionalId, producer)
  }

  /** With KIP-890, the brokers add partitions to a transaction by themselves. */
  async #add<A extends Api, Observed>(call: KafkaCall<A, Observed>): Promise<boolean> {
    return this.#hasKip890 || (await this.#ask("send", call)).type === "ok"
  }

  #inProtocol<A extends Api, Observed>(call: KafkaCall<A, Observed>): KafkaCall<A, Observed> {
    return this.#hasKip890 ? call : { ...call, maxVersion: firstProtocol[call.api] }
  }

  #ask<A extends Api, Observed>(way: "record" | "send", call: KafkaCall<A, Observed>) {
    const send = (coordinator: number) => this.#router.client[way](coordinator, this.#inProtocol(call))
    return this.#try(() => this.#router.atCoordinator("transaction", this.#epoch.instance.transactionalId, send))
  }

  /** The coordinator refuses requests while it ends the transaction before. Such a request did nothing, so it is sent again. */
  async #try<Observed>(send: () => Promise<RecordedOutcome<Observed>>): Promise<RecordedOutcome<Observed>> {
    for (let left = retries.count; ; left -= 1) {
      const response = await send()
      if (response.type === "ok") return response
      if (response.error !== "CONCURRENT_TRANSACTIONS" || left === 0) {
        this.#isReady = false
        return response
      }
      await sleep(retries.backoffMs)
    }
  }
}
