import { waitFor } from "../../../tools/real-servers/waiting.ts"
import { type KafkaResponses, only } from "../../../tools/wire/kafka/messages.ts"
import { newBatch, type WireBatch } from "../../../tools/wire/kafka/records/batch.ts"
import { readBatches, withoutAborted, writeBatches } from "../../../tools/wire/kafka/records.ts"
import {
  type FetchIsolation,
  fetchFrom,
  listOffsets,
  type ProduceAcks,
  produce,
} from "../../../tools/wire/recorder/kafka/calls/logs.ts"
import type { KafkaFixture } from "../fixture.ts"
import { PartitionObserver } from "../partition-view.ts"
import { requireOk, ScriptedProducer } from "../scripted-producer.ts"

type Produce = ReturnType<typeof produce>
type Fetched = KafkaResponses["Fetch"]["responses"][number]["partitions"][number]

/** The key of the records that keep the cleaner busy. Readers do not show it. */
const filler = "filler"

/** A topic with one partition and one producer. A record is written as `KEY=VALUE`, and a tombstone as `KEY`. */
export class KeyedTopic {
  readonly name: string
  readonly producer: ScriptedProducer
  readonly #fixture: KafkaFixture
  readonly #view: PartitionObserver

  constructor(fixture: KafkaFixture, name: string, transactionalId = name) {
    this.name = name
    this.producer = new ScriptedProducer(fixture.client(), transactionalId, "KIP-890")
    this.#fixture = fixture
    this.#view = new PartitionObserver(fixture.cluster, name, [])
  }

  write(leader: number, record: string, acks: ProduceAcks = "all"): Promise<void> {
    return this.#send(leader, produce(this.#view.partition, [record], { acks, wait: 60_000 }), record)
  }

  writeInTransaction(leader: number, record: string): Promise<void> {
    return this.#send(leader, this.producer.nextBatch(this.#view.partition, record), record)
  }

  /** Keeps writing, because only a write rolls a segment, and only a rolled segment starts the cleaner. */
  async fillUntil(leader: number, isClean: (log: readonly WireBatch[]) => boolean): Promise<void> {
    const fill = async (): Promise<boolean> => {
      await this.write(leader, `${filler}=0`)
      return isClean((await this.#fetchAll(leader, "read_uncommitted")).flatMap(({ records }) => readBatches(records)))
    }
    await waitFor(`the cleaner of ${this.name}`, fill, { seconds: 120, pause: 700 })
  }

  async untilInSync(broker: number): Promise<void> {
    const isInSync = async (): Promise<boolean | undefined> => (await this.#view.state())?.isrNodes.includes(broker)
    await waitFor(`broker ${broker} to join the ISR of ${this.name}`, isInSync, { pause: 300 })
  }

  /** A clean election: the broker becomes the preferred leader once it is in the ISR. */
  async elect(broker: number): Promise<void> {
    await this.untilInSync(broker)
    await this.#fixture.admin.reassign(this.name, [...new Set([broker, ...this.#fixture.cluster.plan.brokers])])
    await this.#fixture.admin.requestElection(this.name)
    // After an acknowledged write, the high watermark of the new leader is up to date.
    await this.write(broker, `${filler}=0`)
  }

  /** What a `read_committed` consumer ends up with, if it starts at the beginning. */
  async read(leader: number): Promise<string> {
    const start = await this.producer.ask(leader, listOffsets(this.#view.partition, "earliest"), "send")
    if (start.type !== "ok") throw new Error(`Kafka did not list the offsets of ${this.name}: ${start.error}`)
    const responses = await this.#fetchAll(leader, "read_committed", start.offset)
    const { lastStableOffset, highWatermark } = responses.at(-1) as Fetched
    if (lastStableOffset < highWatermark) return `stuck at offset ${lastStableOffset}`
    const batches = responses.flatMap((one) => withoutAborted(readBatches(one.records), one.abortedTransactions ?? []))
    const latest = new Map(batches.flatMap(({ records }) => records).map(({ key, value }) => [`${key}`, value]))
    const shown = [...latest].filter(([key, value]) => key !== filler && value !== null)
    return shown.map(([key, value]) => `${key}=${value}`).join(" ") || "nothing"
  }

  /** The offset to which this leader makes the followers of epoch 0 truncate. */
  async describeFirstEpoch(leader: number): Promise<string> {
    const topics = [{ topic: this.name, partitions: [{ partition: 0, leaderEpoch: 0 }] }]
    const response = await this.#fixture.cluster.ask(leader, "OffsetForLeaderEpoch", { topics })
    return `  ${this.name}: epoch 0 ends at offset ${response?.topics[0]?.partitions[0]?.endOffset}, according to broker ${leader}`
  }

  async #fetchAll(leader: number, isolation: FetchIsolation, offset = 0): Promise<readonly Fetched[]> {
    const { request } = fetchFrom(this.#view.partition, offset, { isolation })
    const fetched = await waitFor(`broker ${leader} to serve ${this.name}`, async () => {
      const response = await this.#fixture.cluster.ask(leader, "Fetch", request)
      return response?.responses[0]?.partitions.find(({ errorCode }) => errorCode === 0)
    })
    const last = readBatches(fetched.records).at(-1)
    return last ? [fetched, ...(await this.#fetchAll(leader, isolation, last.lastOffset + 1))] : [fetched]
  }

  /** The recorder's requests have no keys, so this replaces the record in one. */
  #send(leader: number, call: Produce, record: string): Promise<void> {
    const [key = "", value = null] = record.split("=")
    const { producer, kind } = only(readBatches(call.request.topicData?.[0]?.partitionData?.[0]?.records ?? null))
    const records = writeBatches([newBatch([{ key, value, timestamp: Date.now() }], { producer, kind })])
    const request = { ...call.request, topicData: [{ name: this.name, partitionData: [{ index: 0, records }] }] }
    return requireOk(record, this.producer.ask(leader, { ...call, request }, "send"))
  }
}
