import { alignColumns } from "../../src/support/columns.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { errorName } from "../../tools/wire/kafka/errors.ts"
import { isData, type WireBatch } from "../../tools/wire/kafka/records/batch.ts"
import type { TopicPartitionName } from "../../tools/wire/recorder/kafka/calls/call.ts"
import { findCoordinator } from "../../tools/wire/recorder/kafka/calls/groups.ts"
import { fetchFrom } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import type { KafkaCallResult } from "../../tools/wire/recorder/kafka/client.ts"
import { judgeRun, type RecordedFindingResult } from "./finding.ts"
import { type KafkaFixture, retryUntilOk } from "./fixture.ts"
import { readLogFile } from "./partition-view.ts"
import { ScriptedProducer, type ScriptedProtocol } from "./scripted-producer.ts"

/** It leads every partition, and is the coordinator. */
export const broker = 1

const topics = ["orders", "payments"] as const

type Topic = (typeof topics)[number]

const unknown = "unknown id"

const formatRow = (cells: readonly string[]): string => alignColumns([cells], { widths: [34, 22, 14, 5, 24] }).join("")

/** One broker, two topics, and producers with the same transactional id. Each step prints a row, and returns whether it succeeded. */
export class ProducerSteps {
  readonly #fixture: KafkaFixture
  readonly #suffix: string
  readonly #names = new Map<ScriptedProducer, string>()
  readonly #topicIds = new Map<Topic, string>()

  private constructor(fixture: KafkaFixture, suffix: string) {
    this.#fixture = fixture
    this.#suffix = suffix
  }

  /** Creates the topics, and waits for the coordinator. */
  static async prepare(fixture: KafkaFixture, suffix: string): Promise<ProducerSteps> {
    const steps = new ProducerSteps(fixture, suffix)
    for (const topic of topics) {
      const name = steps.topicName(topic)
      steps.#topicIds.set(topic, await fixture.admin.createTopic(name, [broker]))
      await fixture.waitUntilServing(broker, name)
    }
    await retryUntilOk("a coordinator", () => fixture.reader.send(broker, findCoordinator("transaction", steps.#id)))
    fixture.say(formatRow(["", "response", "coordinator", "epoch", ...topics]))
    return steps
  }

  /** A new instance of the producer, which has called `initTransactions`. */
  async start(name: string, protocol: ScriptedProtocol): Promise<ScriptedProducer> {
    const producer = new ScriptedProducer(this.#fixture.client(name), this.#id, protocol)
    this.#names.set(producer, name)
    if (!(await this.step(`${name} starts, with ${protocol}`, producer.init(broker))))
      throw new Error(`Kafka gave ${name} no epoch.`)
    return producer
  }

  /** Adds the partition if the protocol requires it, and sends a record. Like Java's producer, it names the topic by id where it can. */
  async write(producer: ScriptedProducer, topic: Topic, value: string): Promise<boolean> {
    const what = `${this.#names.get(producer)} writes ${value} to ${topic}`
    const added = await producer.add(broker, this.partition(topic))
    if (added.type !== "ok") return this.step(what, added)
    const batch = producer.nextBatch(this.partition(topic), value)
    const topicData = (batch.request.topicData ?? []).map((one) => ({
      ...one,
      topicId: this.#topicIds.get(topic) ?? "",
    }))
    return this.step(what, producer.ask(broker, { ...batch, request: { ...batch.request, topicData }, maxVersion: 13 }))
  }

  /** Sends a batch on a connection that its producer has given up. The history does not show it. */
  sendAside(
    producer: ScriptedProducer,
    batch: ReturnType<ScriptedProducer["nextBatch"]>,
  ): Promise<KafkaCallResult<unknown>> {
    return new ScriptedProducer(this.#fixture.client(), this.#id, producer.protocol).ask(broker, batch, "send")
  }

  end(producer: ScriptedProducer, how: "commit" | "abort"): Promise<boolean> {
    return this.step(`${this.#names.get(producer)} ${how}s`, producer.end(broker, how))
  }

  /** Waits for the response to a request, and then for the markers of a transaction that it ended. */
  async step(what: string, request: KafkaCallResult<unknown> | Promise<KafkaCallResult<unknown>>): Promise<boolean> {
    const response = await request
    const state = await waitFor("the markers", async () => {
      const cells = await this.#state()
      return !cells?.[0].startsWith("Prepare") && cells
    })
    const logs = topics.map((topic) => this.log(topic).map(formatBatch).join(" "))
    const success = "offset" in response ? `offset ${response.offset}` : "ok"
    const said = response.type === "ok" ? success : `${response.error}`
    this.#fixture.say(formatRow([what, said, ...state, ...logs]))
    return response.type === "ok"
  }

  /** Waits until the coordinator has forgotten the transactional id. */
  async expiry(): Promise<void> {
    await waitFor("the id to expire", async () => (await this.#state())?.[0] === unknown, { seconds: 120, pause: 250 })
    await this.step("the transactional id expires", { type: "ok" })
  }

  /** The batches in the broker's file. */
  log(topic: Topic): readonly WireBatch[] {
    return readLogFile(this.#fixture.cluster, broker, this.partition(topic)) ?? []
  }

  topicName(topic: Topic): string {
    return topic + this.#suffix
  }

  partition(topic: Topic): TopicPartitionName {
    return `${this.topicName(topic)}-0`
  }

  /** What a consumer with `read_committed` gets now. The history does not show it. */
  async read(topic: Topic): Promise<{ values: readonly string[]; lastStable: number; highWatermark: number }> {
    const fetch = fetchFrom(this.partition(topic), 0, { isolation: "read_committed" })
    const { records, lastStable, highWatermark } = await retryUntilOk(`a read of ${topic}`, () =>
      this.#fixture.reader.send(broker, fetch),
    )
    return { values: records.map(([, value]) => `${value}`), lastStable, highWatermark }
  }

  /** Reads both topics with `read_committed`, and judges what all clients saw. No transaction may be open. */
  async judge(): Promise<RecordedFindingResult> {
    const reads: string[] = []
    for (const topic of topics) {
      const fetch = fetchFrom(this.partition(topic), 0, { isolation: "read_committed", final: true })
      const { records } = await retryUntilOk(`a read of ${topic}`, () => this.#fixture.reader.record(broker, fetch))
      reads.push(`read_committed returns from ${topic}: ${records.map(([, value]) => value).join(" ") || "nothing"}`)
    }
    return judgeRun(this.#fixture.history, reads)
  }

  get #id(): string {
    return `shop${this.#suffix}`
  }

  async #state(): Promise<readonly [state: string, epoch: string] | undefined> {
    const described = await this.#fixture.cluster.ask(broker, "DescribeTransactions", { transactionalIds: [this.#id] })
    const [state] = described?.transactionStates ?? []
    if (state?.errorCode === 0) return [state.transactionState, `${state.producerEpoch}`]
    return state && errorName(state.errorCode) === "TRANSACTIONAL_ID_NOT_FOUND" ? [unknown, ""] : undefined
  }
}

const formatBatch = (batch: WireBatch): string =>
  isData(batch) ? batch.records.map(({ value }) => `${value}`).join(" ") : batch.kind.toUpperCase()
