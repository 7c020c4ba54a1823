import { uuid } from "../../tools/wire/kafka/fields.ts"
import { crc32c } from "../../tools/wire/kafka/records/crc32c.ts"
import { batchLayout as at } from "../../tools/wire/kafka/records/produced.ts"

/** The fields whose values a server chooses. `id` is the producer of a batch. */
const idFields =
  /^(clusterId|topicId|memberId|leader|producerId|producerIdFilters|id|port|logDir|path|replicaDirectoryId)$/

export const isId = (field: string): boolean => idFields.test(field)

/** Pairs each id of Kafka with one of the served cluster, so that a wrong or a reused id is still a difference. */
export class IdMapping {
  readonly #served = new Map<unknown, unknown>()
  readonly #kafka = new Map<unknown, unknown>()

  constructor() {
    for (const none of ["", null, -1, -1n, uuid.fallback]) this.match(none, none)
  }

  /** Whether two ids are a pair. Two new ids become one. */
  match(kafka: unknown, served: unknown): boolean {
    if (!this.#served.has(kafka) && !this.#kafka.has(served)) {
      this.#served.set(kafka, served)
      this.#kafka.set(served, kafka)
    }
    return this.#served.get(kafka) === served
  }

  /** Kafka's id in the pair of an id. Undefined for a new id. */
  known(side: "kafka" | "served", id: unknown): unknown {
    return this.#kafka.get(side === "kafka" ? this.#served.get(id) : id)
  }

  /** A request to Kafka with the ids of the served cluster. An id that the client has made up stays. */
  translate<Value>(value: Value, field = ""): Value {
    if (Buffer.isBuffer(value)) return field === "records" ? (this.#translateBatch(value) as Value) : value
    if (Array.isArray(value)) return value.map((item) => this.translate(item, field)) as Value
    if (typeof value === "object" && value !== null)
      return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, this.translate(one, name)])) as Value
    if (!isId(field) || this.match(value, value)) return value
    return (this.#served.get(value) ?? value) as Value
  }

  /** A wrong checksum stays wrong. */
  #translateBatch(batch: Buffer): Buffer {
    if (batch.length < at.records || batch[at.magic] !== 2) return batch
    const copy = Buffer.from(batch)
    const checksum = (bytes: Buffer): number =>
      crc32c(bytes.subarray(at.attributes, at.leaderEpoch + bytes.readInt32BE(at.length)))
    copy.writeBigInt64BE(this.translate(batch.readBigInt64BE(at.producerId), "producerId"), at.producerId)
    copy.writeInt32BE(batch.readInt32BE(at.crc) ^ checksum(batch) ^ checksum(copy), at.crc)
    return copy
  }
}
