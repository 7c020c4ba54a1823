import { waitFor } from "../../tools/real-servers/waiting.ts"
import { firstProtocol } from "../../tools/wire/kafka/apis/transactions.ts"
import type { Api } from "../../tools/wire/kafka/messages.ts"
import type { KafkaCall, TopicPartitionName } from "../../tools/wire/recorder/kafka/calls/call.ts"
import type { produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import {
  addPartition,
  endTransaction,
  initProducer,
  type ProducerInstance,
} from "../../tools/wire/recorder/kafka/calls/transactions.ts"
import type { KafkaCallResult, KafkaClient } from "../../tools/wire/recorder/kafka/client.ts"
import { ProducerEpoch } from "../../tools/wire/recorder/kafka/producer-epoch.ts"

export type ScriptedProtocol = "KIP-98" | "KIP-890"

/** A broker, or a function that names one for each attempt. */
type Target = number | (() => number)

/** In milliseconds. No response may be missed, and no transaction may time out, because the machine is busy. */
const timeouts = { request: 120_000, transaction: 900_000 }

/** After these errors, Java's producer sends the request again. */
const retriableErrors = [
  "CONCURRENT_TRANSACTIONS",
  "COORDINATOR_LOAD_IN_PROGRESS",
  "COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR",
  "NOT_ENOUGH_REPLICAS",
  "NOT_LEADER_OR_FOLLOWER",
  "UNKNOWN_TOPIC_OR_PARTITION",
]

/**
 * One instance of a transactional producer, of which a run names each request and the broker that gets it. It keeps its epoch and
 * its sequences as Java's producer does. Each method waits until the broker is ready for the request, and returns the response.
 */
export class ScriptedProducer {
  readonly client: KafkaClient
  readonly protocol: ScriptedProtocol
  #epoch: ProducerEpoch

  constructor(client: KafkaClient, transactionalId: string, protocol: ScriptedProtocol) {
    this.client = client
    this.protocol = protocol
    this.#epoch = new ProducerEpoch(transactionalId)
  }

  get instance(): ProducerInstance {
    return this.#epoch.instance
  }

  /** With `namesEpoch`, the request has the producer's id and epoch, as after an error (KIP-360). That starts no new instance, so a history does not show it. */
  async init(coordinator: Target, { namesEpoch = false } = {}): Promise<KafkaCallResult<unknown>> {
    const plain = initProducer(this.#epoch.instance.transactionalId)
    const request = {
      ...plain.request,
      ...(namesEpoch && this.#epoch.instance),
      transactionTimeoutMs: timeouts.transaction,
    }
    const response = await this.ask(coordinator, { ...plain, request }, namesEpoch ? "send" : "record")
    if (response.type === "ok") this.#become(response.producer)
    return response
  }

  /** Only the history records it: Kafka has no such request. */
  async begin(): Promise<void> {
    await this.client.recordWork("begin", {}, async () => ({ type: "ok" }))
  }

  /** With KIP-890 it does nothing, because the leader of the partition adds it. A history does not show this request. */
  async add(coordinator: Target, partition: TopicPartitionName): Promise<KafkaCallResult<unknown>> {
    if (this.protocol === "KIP-890") return { type: "ok" }
    return this.ask(coordinator, addPartition(this.#epoch.instance, partition), "send")
  }

  produce(
    leader: Target,
    partition: TopicPartitionName,
    value: string,
  ): Promise<KafkaCallResult<{ readonly offset: number }>> {
    return this.ask(leader, this.nextBatch(partition, value))
  }

  /** The request for the next record of a partition. Keep it to send it late, or twice. */
  nextBatch(partition: TopicPartitionName, value: string): ReturnType<typeof produce> {
    return this.#epoch.nextBatch(partition, [value], { wait: timeouts.request })
  }

  async end(coordinator: Target, how: "commit" | "abort"): Promise<KafkaCallResult<unknown>> {
    const response = await this.ask(coordinator, endTransaction(this.#epoch.instance, how))
    if (response.type === "ok" && this.protocol === "KIP-890") this.#become(response.producer)
    return response
  }

  /** Sends any request in the version of this producer's protocol. With `send`, the history does not show it. */
  ask<A extends Api, Observed>(
    target: Target,
    call: KafkaCall<A, Observed>,
    way: "record" | "send" = "record",
  ): Promise<KafkaCallResult<Observed>> {
    const maxVersion = this.protocol === "KIP-98" ? firstProtocol[call.api] : call.maxVersion
    const patient = { ...call, maxVersion, timeout: 2 * timeouts.request }
    const broker = typeof target === "number" ? () => target : target
    let mayHaveHappened = false
    const attempt = async (): Promise<KafkaCallResult<Observed> | undefined> => {
      const response = await this.client.send(broker(), patient)
      if (response.type === "ok") return response
      mayHaveHappened ||= response.type === "info"
      if (retriableErrors.includes(response.error ?? "")) return undefined
      return mayHaveHappened ? { ...response, type: "info" } : response
    }
    const send = () => waitFor(`Kafka to take ${call.api}`, attempt, { seconds: 120, pause: 100 })
    return way === "send" ? send() : this.client.recordWork(call.f, { server: broker(), ...call.seen }, send)
  }

  #become(producer: { readonly id: string; readonly epoch: number }): void {
    this.#epoch = new ProducerEpoch(this.#epoch.instance.transactionalId, producer)
  }
}

/** Throws unless a step that only prepares the run succeeded. */
export async function requireOk(what: string, response: Promise<KafkaCallResult<unknown>>): Promise<void> {
  const outcome = await response
  if (outcome.type !== "ok") throw new Error(`Kafka rejected ${what}: ${outcome.error}`)
}
