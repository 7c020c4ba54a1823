import type { RecordWrite } from "../../../src/driver/instance/recording.ts"
import type { HistoryRecorder } from "../../wire/recorder/history.ts"
import type { TopicPartitionName } from "../../wire/recorder/kafka/calls/call.ts"
import { produce } from "../../wire/recorder/kafka/calls/logs.ts"
import { type BrokerConnector, KafkaClient } from "../../wire/recorder/kafka/client.ts"

/** A write that has no response from Kafka, because its connection broke. */
const isLost = (error: string): boolean => error === "NETWORK_EXCEPTION" || error === "BROKER_NOT_AVAILABLE"

/** Sends records, each on a connection of its own, so that one write can wait while others continue. */
export class RecordWriter {
  readonly #cluster: BrokerConnector
  readonly #history: HistoryRecorder
  readonly #clients: KafkaClient[] = []
  readonly #answers = new Map<number, string>()

  constructor(cluster: BrokerConnector, history: HistoryRecorder) {
    this.#cluster = cluster
    this.#history = history
  }

  /** The responses that have arrived, and that no round has reported yet: the error name by record number. */
  get answers(): ReadonlyMap<number, string> {
    return this.#answers
  }

  /** The leader waits for its followers for `wait` milliseconds. */
  async send(
    leader: number,
    partition: TopicPartitionName,
    { record, acks }: RecordWrite,
    wait: number,
  ): Promise<void> {
    // The last argument is the name of this client in the history.
    const client = new KafkaClient(this.#cluster, this.#history, this.#clients.length + 1)
    this.#clients.push(client)
    const outcome = await client.record(leader, produce(partition, [`${record}`], { acks: acks ? "1" : "all", wait }))
    const response = outcome.type === "ok" ? "NONE" : `${outcome.error}`
    if (!isLost(response)) this.#answers.set(record, response)
  }

  /** Forgets the responses to these records, because a round has reported them. */
  take(records: Iterable<number>): void {
    for (const record of records) this.#answers.delete(record)
  }

  close(): void {
    for (const client of this.#clients) client.close()
  }
}
