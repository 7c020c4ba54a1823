import { groupBy } from "../../../../src/support/collections.ts"
import type { StoredRecord } from "../../../serve/index.ts"
import { isCoordinatorTopic } from "../internal-topics.ts"
import type { DirectClient } from "./client.ts"
import { LogMirror } from "./logs.ts"
import type { RealMetadata } from "./metadata.ts"

/** No record is old enough for the cleaner. */
const neverMs = `${Number.MAX_SAFE_INTEGER}`
/** The cleaner skips the active segment, so each write begins a new one. */
const readyToClean = { "segment.ms": "1", "min.cleanable.dirty.ratio": "0" }
/** How long to wait for a partition from which nothing is removed. Its repeated keys may all be in the active segment. */
const cleaningMs = 5000

const placeOf = ({ partition, offset }: StoredRecord): string => `${partition} ${offset}`

/** Lets the log cleaner of real brokers run only at the fault `compact`, so that each record is seen before it is removed. */
export class CleanerControl {
  readonly #client: DirectClient
  readonly #metadata: RealMetadata
  readonly #willCompact: boolean
  /** The topics' own `min.compaction.lag.ms`, by topic id. */
  readonly #lags = new Map<string, string | null>()

  constructor(client: DirectClient, metadata: RealMetadata, willCompact: boolean) {
    this.#client = client
    this.#metadata = metadata
    this.#willCompact = willCompact
  }

  /** Keeps the cleaner away from each new compacted topic, by an endless compaction lag. Called at each poll. */
  async holdNewTopics(): Promise<void> {
    for (const { topic, topicId, isCompacted } of this.#metadata.partitions) {
      if (!isCompacted || isCoordinatorTopic(topic) || this.#lags.has(topicId)) continue
      this.#lags.set(topicId, await this.#metadata.readSetting(topic, "min.compaction.lag.ms"))
      await this.#metadata.configure(topic, {
        "min.compaction.lag.ms": neverMs,
        "max.compaction.lag.ms": neverMs,
        ...(this.#willCompact && readyToClean),
      })
    }
  }

  /** Returns the records that the cleaner has removed. Nobody may write meanwhile. */
  async compact(topic: string): Promise<readonly StoredRecord[]> {
    const before = await this.#read(topic)
    // One record for each key that occurs more than once. The cleaner has work only in the partitions of these.
    const repeated = [...groupBy(before, ({ partition, key }) => `${partition} ${key}`).values()].flatMap(
      (same) => same[1] ?? [],
    )
    const findRemoved = async (): Promise<readonly StoredRecord[]> => {
      const left = new Set((await this.#read(topic)).map(placeOf))
      return before.filter((record) => !left.has(placeOf(record)))
    }
    const lag = this.#lags.get(this.#metadata.find(topic)?.topicId ?? "") ?? null
    await this.#metadata.configure(topic, { "min.compaction.lag.ms": lag })
    const deadline = performance.now() + cleaningMs
    await this.#client.until(`the cleaning of ${topic}`, async () => {
      const cleaned = new Set((await findRemoved()).map(({ partition }) => partition))
      return repeated.every(({ partition }) => cleaned.has(partition)) || performance.now() > deadline
    })
    await this.#metadata.configure(topic, { "min.compaction.lag.ms": neverMs })
    return findRemoved()
  }

  async #read(topic: string): Promise<readonly StoredRecord[]> {
    const logs = new LogMirror(this.#client, this.#metadata)
    await this.#client.until(`the records of ${topic}`, () => logs.refresh((one) => one.topic === topic))
    return logs.records(topic)
  }
}
