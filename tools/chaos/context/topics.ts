import { isUtf8 } from "node:buffer"
import { cached } from "../../../src/support/collections.ts"
import type { StoredRecord } from "../../serve/index.ts"
import { listUsed, type RecordContent } from "../judge/events.ts"
import type { KafkaRunContext } from "./context.ts"

/** Text as it is, and other data with one character for each byte. */
export function decodeContent(data: string | Uint8Array | null): string | null {
  if (data === null) return null
  const bytes = Buffer.from(data)
  return bytes.toString(isUtf8(bytes) && !bytes.includes(0) ? "utf8" : "latin1")
}

export const decodeBase64 = (base64: string | null): Buffer | null =>
  base64 === null ? null : Buffer.from(base64, "base64")

const decodeRecord = (
  { key, value, headers }: StoredRecord,
  decode: (bytes: Buffer | null) => string | null,
): Required<RecordContent> => ({
  key: decode(decodeBase64(key)),
  value: decode(decodeBase64(value)),
  headers: headers.map(([name, data]) => [name, decode(decodeBase64(data))]),
})

/** After an unclean election, an offset can hold another record. */
const slotOf = ({ partition, offset, timestamp }: StoredRecord): string => `${partition} ${offset} ${timestamp}`

/** Records what a `read_committed` consumer sees in the topics that the application writes. */
export class TopicReader {
  readonly #context: KafkaRunContext
  readonly #ends = new Map<string, number[]>()
  /** The topics and slots of the records that compaction has removed. */
  readonly #compacted = new Set<string>()

  constructor(context: KafkaRunContext) {
    this.#context = context
  }

  /** Records the new outputs. If a write has prompted this read, `by` is its instance and `broker` its broker. */
  read(by?: string, broker?: number): void {
    for (const topic of this.#topics) {
      const from = cached(this.#ends, topic, () => [])
      for (const record of this.#context.cluster.records(topic, from)) {
        from[record.partition] = record.offset + 1
        this.#add(topic, record, by, broker)
      }
    }
  }

  /** Compacts a topic, and returns the records that this has removed. */
  async compact(topic: string): Promise<readonly StoredRecord[]> {
    const removed = await this.#context.cluster.faults.compact(topic)
    for (const record of removed) this.#compacted.add(`${topic} ${slotOf(record)}`)
    return removed
  }

  /**
   * Reads everything again, because records can vanish. One that compaction or DeleteRecords has removed still counts.
   */
  finish(): void {
    const { journal, cluster } = this.#context
    const stored = new Map(
      this.#topics.flatMap((topic) =>
        cluster.records(topic).map((record) => [`${topic} ${slotOf(record)}`, { topic, record }] as const),
      ),
    )
    const logStarts = new Map(cluster.partitions().map((one) => [`${one.topic}-${one.index}`, one.logStartOffset]))
    // Each known output is taken out of `stored`. One that is not there has vanished, and what is left in `stored` is
    // new.
    for (const { sink, slot, place } of journal.events.output) {
      if (!place || stored.delete(`${sink} ${slot}`) || this.#compacted.has(`${sink} ${slot}`)) continue
      if (place.offset >= (logStarts.get(place.partition) ?? 0)) journal.add("removal", { sink, slot })
    }
    for (const { topic, record } of stored.values()) this.#add(topic, record)
  }

  /** An input that the application writes back to its topic, to retry it, counts as well. */
  get #topics(): readonly string[] {
    const { setup, journal } = this.#context
    return [...new Set([...setup.output, ...listUsed(journal.events, "writes")])]
  }

  #add(sink: string, record: StoredRecord, by?: string, broker?: number): void {
    const { setup, journal } = this.#context
    const match = setup.output.includes(sink) ? setup.match : undefined
    journal.add("output", {
      ...decodeRecord(record, decodeContent),
      sink,
      by,
      slot: slotOf(record),
      place: { partition: `${sink}-${record.partition}`, offset: record.offset, broker },
      claims: match && `${match({ ...record, ...decodeRecord(record, (bytes) => bytes?.toString() ?? null) })}`,
    })
  }
}
