import type { TopicPartitionName } from "./calls/call.ts"
import { produce, type RecordedProduceOptions } from "./calls/logs.ts"
import type { ProducerInstance } from "./calls/transactions.ts"

/** A transactional producer in one epoch. It numbers the records of each partition from 0, as Java's producer does. */
export class ProducerEpoch {
  readonly instance: ProducerInstance
  readonly #sequences = new Map<TopicPartitionName, number>()

  /** Takes the id and the epoch from a response to InitProducerId, or with KIP-890 to EndTxn. */
  constructor(transactionalId: string, { id, epoch } = { id: "-1", epoch: -1 }) {
    this.instance = { transactionalId, producerId: BigInt(id), producerEpoch: epoch }
  }

  nextBatch(
    partition: TopicPartitionName,
    values: readonly string[],
    writing: RecordedProduceOptions,
  ): ReturnType<typeof produce> {
    const { transactionalId, producerId: id, producerEpoch: epoch } = this.instance
    const sequence = this.#sequences.get(partition) ?? 0
    this.#sequences.set(partition, sequence + values.length)
    return produce(partition, values, { ...writing, transactionalId, producer: { id, epoch, sequence } })
  }
}
