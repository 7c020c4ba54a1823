import { cached } from "../../../src/support/collections.ts"
import { findError } from "../../wire/kafka/errors.ts"
import type { StructOf } from "../../wire/kafka/fields.ts"
import type { apis } from "../../wire/kafka/messages.ts"
import { readBatches } from "../../wire/kafka/records.ts"
import type { ObservedRequest } from "../cluster/interface.ts"
import { decodeContent } from "../context/topics.ts"
import type { KafkaEventData } from "../judge/events.ts"

interface TransactionalWrite {
  readonly sink: string
  readonly batches: Buffer | null
}

const decodeWrite = ({ sink, batches }: TransactionalWrite): KafkaEventData["abort"]["outputs"] =>
  readBatches(batches)
    .flatMap(({ records }) => records)
    .map(({ key, value, headers }) => ({
      sink,
      key: decodeContent(key),
      value: decodeContent(value),
      headers: headers.map(([name, data]) => [name, decodeContent(data)]),
    }))

/** Keeps the writes of open transactions, because `read_committed` never shows those that are aborted. */
export class TransactionObserver {
  /** By transactional id. */
  readonly #writes = new Map<string, TransactionalWrite[]>()

  /**
   * Returns the outputs of a transaction if this request has given it up: by an abort, or by starting a new producer.
   */
  see({ api, body, response, topicName }: ObservedRequest): KafkaEventData["abort"]["outputs"] | undefined {
    if (!body.transactionalId || response === undefined || findError(response)) return undefined
    const writes = cached(this.#writes, `${body.transactionalId}`, () => [])
    if (api === "Produce")
      for (const topic of (body as StructOf<typeof apis.Produce.request>).topicData)
        for (const { records } of topic.partitionData) writes.push({ sink: topicName(topic), batches: records })
    if (api !== "EndTxn" && api !== "InitProducerId") return undefined
    this.#writes.delete(`${body.transactionalId}`)
    const isAborted = api === "EndTxn" ? !body.committed : writes.length > 0
    return isAborted ? writes.flatMap(decodeWrite) : undefined
  }
}
