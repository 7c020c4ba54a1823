import type { PartitionName } from "../../src/model/broker/ids.ts"
import { cached } from "../../src/support/collections.ts"
import { errorName } from "../wire/kafka/errors.ts"
import { newBatch } from "../wire/kafka/records/batch.ts"
import { writeBatches } from "../wire/kafka/records.ts"
import type { ApiResponse } from "./api.ts"
import { serveProduce } from "./apis/produce.ts"
import { requirePartition } from "./contents.ts"
import type { ClusterServer } from "./server.ts"
import type { NewRecord } from "./types.ts"
import { refuse } from "./usage.ts"

const retriable = /^(NETWORK|NOT_LEADER|NOT_ENOUGH|REQUEST_TIMED_OUT|UNKNOWN_TOPIC|UNKNOWN_PRODUCER|OUT_OF_ORDER)/
const backoffMs = 50

/**
 * An idempotent producer inside the server. Triggers do not see it, and a network partition of clients does not stop
 * it.
 */
export class InternalProducer {
  readonly #server: ClusterServer
  readonly #stamps = new Map<PartitionName, { readonly id: bigint; readonly epoch: number; sequence: number }>()
  readonly #queues = new Map<PartitionName, Promise<unknown>>()
  /** No id that the cluster hands out is so large. */
  #nextId = 2n ** 40n

  constructor(server: ClusterServer) {
    this.#server = server
  }

  /** Records of one partition are stored in the order of the calls. */
  async send(topic: string, record: NewRecord, timeoutMs = 30_000): Promise<number> {
    const partition = requirePartition(this.#server, topic, record.partition ?? 0)
    const deadline = performance.now() + timeoutMs
    const deliver = (): Promise<number> => this.#deliver(topic, partition, record, deadline)
    const sent = Promise.resolve(this.#queues.get(partition)).then(deliver, deliver)
    this.#queues.set(partition, sent)
    return sent
  }

  async #deliver(topic: string, partition: PartitionName, record: NewRecord, deadline: number): Promise<number> {
    const { partition: index = 0, key = null, value, headers = {}, timestamp = Date.now() } = record
    const server = this.#server
    for (;;) {
      const producer = cached(this.#stamps, partition, () => ({ id: this.#nextId++, epoch: 0, sequence: 0 }))
      const batch = newBatch([{ timestamp, key, value, headers: Object.entries(headers) }], { producer })
      const topicData = [{ name: topic, partitionData: [{ index, records: writeBatches([batch]) }] }]
      const broker = server.driver.metadata.partitions[partition]?.leader ?? 1
      // The Produce handler is called directly, in a version that names topics by name. Without a leader, broker 1
      // returns the error.
      const at = { server, broker, addresses: new Map(), version: 8, clientId: "", clientHost: "", isOpen: () => true }
      const asked = serveProduce.handle({ acks: -1, timeoutMs: 500, transactionalId: null, topicData } as never, at)
      server.driver.settle()
      const { errorCode, baseOffset = 0 } =
        ((await asked) as ApiResponse<"Produce">).responses?.[0]?.partitionResponses?.[0] ?? {}
      if (!errorCode) {
        producer.sequence += 1
        return baseOffset
      }
      const error = errorName(errorCode)
      const givesUp = !retriable.test(error) || performance.now() >= deadline
      // The sequence is in doubt after a failure, and after an unclean election. A new producer id starts again.
      if (givesUp || /SEQUENCE|PRODUCER/.test(error)) this.#stamps.delete(partition)
      if (givesUp)
        refuse(`the record${typeof key === "string" ? ` ${key}` : ""} cannot be written to ${partition}: ${error}`)
      await server.clock.sleep(backoffMs)
    }
  }
}
