import { cached, groupBy } from "../../../../src/support/collections.ts"
import type { StoredRecord } from "../../../serve/index.ts"
import { errorCode } from "../../../wire/kafka/errors.ts"
import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import { readBatches, withoutAborted } from "../../../wire/kafka/records.ts"
import { isCoordinatorTopic } from "../internal-topics.ts"
import type { DirectClient } from "./client.ts"
import type { RealMetadata, RealPartition } from "./metadata.ts"

const fetchBytes = 2 ** 20
const readCommitted = 1
const timestamps = { earliest: -2, latest: -1 }
/** With this replica id, the latest offset is the log's end, and not its high watermark. */
const debuggingReplica = -2

interface LogCopy {
  readonly records: StoredRecord[]
  start: number
  /** The offset to fetch next. */
  next: number
}

type FetchedPartition = KafkaResponses["Fetch"]["responses"][number]["partitions"][number]

const toBase64 = (bytes: Buffer | null): string | null => bytes?.toString("base64") ?? null
const keyOf = ({ topicId, index }: RealPartition): string => `${topicId} ${index}`

function append(copy: LogCopy, fetched: FetchedPartition): void {
  const batches = readBatches(fetched.records)
  // Two reads can overlap.
  for (const { records } of withoutAborted(batches, fetched.abortedTransactions ?? []))
    for (const { offset, timestamp, key, value, headers } of records)
      if (offset >= copy.next)
        copy.records.push({
          partition: fetched.partitionIndex,
          offset,
          timestamp,
          key: toBase64(key),
          value: toBase64(value),
          headers: headers.map(([name, bytes]) => [name, toBase64(bytes)]),
        })
  copy.start = fetched.logStartOffset
  copy.next = Math.max(copy.next, (batches.at(-1)?.lastOffset ?? -1) + 1)
}

/** All that one `read_committed` consumer has read from a real cluster. */
export class LogMirror {
  readonly #client: DirectClient
  readonly #metadata: RealMetadata
  readonly #copies = new Map<string, LogCopy>()

  constructor(client: DirectClient, metadata: RealMetadata) {
    this.#client = client
    this.#metadata = metadata
  }

  records(topic: string, from: readonly number[] = []): readonly StoredRecord[] {
    return this.#metadata.partitions
      .filter((one) => one.topic === topic)
      .flatMap((one) => {
        const { records } = this.#copyOf(one)
        return records.slice(records.findLastIndex(({ offset }) => offset < (from[one.index] ?? 0)) + 1)
      })
  }

  logStartOf(partition: RealPartition): number {
    return this.#copyOf(partition).start
  }

  /** Fetches once from each leader. Returns whether all that is stable in the chosen partitions has been read. */
  async refresh(isChosen: (partition: RealPartition) => boolean = () => true): Promise<boolean> {
    const byLeader = groupBy(this.#readable.filter(isChosen), ({ leader }) => leader)
    const results = await Promise.all([...byLeader].map(([leader, partitions]) => this.#fetch(leader, partitions)))
    return results.every(Boolean)
  }

  /** Reads each log again, up to its very end. A compacted one keeps what was read, because the cleaner loses nothing. */
  async reread(): Promise<void> {
    for (const partition of this.#readable) if (!partition.isCompacted) this.#copies.delete(keyOf(partition))
    await this.#client.until("all records to be readable", async () => {
      if (!(await this.#metadata.refresh()) || !(await this.refresh())) return false
      for (const partition of this.#readable) {
        const end = await this.#listOffset(partition, timestamps.latest)
        if (end === undefined || this.#copyOf(partition).next < end) return false
      }
      return true
    })
  }

  get #readable(): readonly RealPartition[] {
    const { partitions, up } = this.#metadata
    return partitions.filter(
      ({ topic, replicas }) => !isCoordinatorTopic(topic) && replicas.some((one) => up.includes(one)),
    )
  }

  #copyOf(partition: RealPartition): LogCopy {
    return cached(this.#copies, keyOf(partition), () => ({ records: [], start: 0, next: 0 }))
  }

  async #fetch(leader: number | null, partitions: readonly RealPartition[]): Promise<boolean> {
    const asked = partitions.map((partition) => ({ ...partition, copy: this.#copyOf(partition) }))
    const topics = [...groupBy(asked, ({ topic }) => topic)].map(([topic, some]) => ({
      topic,
      partitions: some.map(({ index, copy }) => ({
        partition: index,
        fetchOffset: copy.next,
        partitionMaxBytes: fetchBytes,
      })),
    }))
    const response = await this.#client.ask(leader, "Fetch", { isolationLevel: readCommitted, topics })
    let isComplete = true
    for (const partition of asked) {
      const { topic, index, copy } = partition
      const fetched = response?.responses
        .find((one) => one.topic === topic)
        ?.partitions.find((one) => one.partitionIndex === index)
      if (fetched?.errorCode === 0) append(copy, fetched)
      else if (fetched?.errorCode === errorCode("OFFSET_OUT_OF_RANGE"))
        copy.next = Math.max(copy.next, (await this.#listOffset(partition, timestamps.earliest)) ?? 0)
      isComplete &&= fetched?.errorCode === 0 && copy.next >= fetched.lastStableOffset
    }
    return isComplete
  }

  async #listOffset({ leader, topic, index }: RealPartition, timestamp: number): Promise<number | undefined> {
    const topics = [{ name: topic, partitions: [{ partitionIndex: index, timestamp }] }]
    const response = await this.#client.ask(leader, "ListOffsets", { replicaId: debuggingReplica, topics })
    const listed = response?.topics[0]?.partitions[0]
    return listed?.errorCode === 0 ? listed.offset : undefined
  }
}
