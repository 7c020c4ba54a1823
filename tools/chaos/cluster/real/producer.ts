import type { NewRecord } from "../../../serve/index.ts"
import { errorName } from "../../../wire/kafka/errors.ts"
import { newBatch } from "../../../wire/kafka/records/batch.ts"
import { writeBatches } from "../../../wire/kafka/records.ts"
import type { DirectClient } from "./client.ts"
import { BrokerTrouble } from "./client.ts"
import type { RealMetadata } from "./metadata.ts"

const retriableErrors = /^(NETWORK|NOT_LEADER|NOT_ENOUGH|REQUEST_TIMED_OUT|UNKNOWN_TOPIC|KAFKA_STORAGE)/
/** After this long, a write looks for a new leader. */
const replicationMs = 2000
/** No id that a new cluster hands out is so large. */
const producerId = 2n ** 40n

/** An idempotent producer for the inputs. It takes one record at a time. */
export class InputProducer {
  readonly #client: DirectClient
  readonly #metadata: RealMetadata
  readonly #sequences = new Map<string, number>()

  constructor(client: DirectClient, metadata: RealMetadata) {
    this.#client = client
    this.#metadata = metadata
  }

  /**
   * Returns the record's offset. It waits while `isHeld`, which means that a fault has changed the settings of a topic.
   */
  send(topic: string, record: NewRecord, isHeld: () => boolean): Promise<number> {
    const { partition: index = 0, key = null, value, headers = {}, timestamp = Date.now() } = record
    const partition = `${topic}-${index}`
    const sequence = this.#sequences.get(partition) ?? 0
    this.#sequences.set(partition, sequence + 1)
    const producer = { id: producerId, epoch: 0, sequence }
    const records = writeBatches([
      newBatch([{ timestamp, key, value, headers: Object.entries(headers) }], { producer }),
    ])
    const request = {
      acks: -1,
      timeoutMs: replicationMs,
      topicData: [{ name: topic, partitionData: [{ index, records }] }],
    }
    const attempt = async (): Promise<number | undefined> => {
      if (isHeld()) return undefined
      const response = await this.#client.ask(this.#metadata.find(topic, index)?.leader, "Produce", request)
      const result = response?.responses[0]?.partitionResponses[0]
      if (!result?.errorCode) return result?.baseOffset
      const error = errorName(result.errorCode)
      if (retriableErrors.test(error) || isHeld()) return undefined
      throw new BrokerTrouble(`an input could not be written to ${partition}: ${error}`)
    }
    return this.#client.until(`a write to ${partition}`, attempt, Number.POSITIVE_INFINITY)
  }
}
