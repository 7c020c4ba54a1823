import { readFileSync } from "node:fs"
import { join } from "node:path"
import type { KafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import { waitFor } from "../../src/real-servers/waiting.ts"
import { columns } from "../../src/support/columns.ts"
import { errorName } from "../../src/wire/kafka/errors.ts"
import { type Batch, isData } from "../../src/wire/kafka/records/batch.ts"
import { readBatches } from "../../src/wire/kafka/records.ts"
import { History } from "../../src/wire/recorder/history.ts"
import type { Partition } from "../../src/wire/recorder/kafka/calls/call.ts"
import { findCoordinator } from "../../src/wire/recorder/kafka/calls/groups.ts"
import { fetchFrom, offsets } from "../../src/wire/recorder/kafka/calls/logs.ts"
import { KafkaClient, type Result } from "../../src/wire/recorder/kafka/client.ts"
import { type Attempt, judged, type RecordedOutcome } from "./finding.ts"
import { type Protocol, ScriptedProducer } from "./scripted-producer.ts"

/** It leads every partition, and is the coordinator. */
export const broker = 1

const topics = ["orders", "payments"] as const

type Topic = (typeof topics)[number]

type Showing = Pick<Attempt, "isControl" | "say">

const unknown = "unknown id"

const line = (cells: readonly string[]): string => columns([cells], { widths: [34, 22, 14, 5, 24] }).join("")

/** One broker, two topics, and producers with the same transactional id. Each step prints a row, and returns whether it succeeded. */
export class ProducerStage {
  readonly #cluster: KafkaCluster
  readonly #say: Attempt["say"]
  readonly #suffix: string
  readonly #history: History
  readonly #reader: KafkaClient
  readonly #names = new Map<ScriptedProducer, string>()
  readonly #topicIds = new Map<Topic, string>()

  private constructor(cluster: KafkaCluster, { isControl, say }: Showing, suffix: string) {
    this.#cluster = cluster
    this.#say = say
    this.#suffix = suffix
    this.#history = new History("kafka", {}, { release: cluster.plan.release, isControl })
    this.#reader = new KafkaClient(cluster, this.#history, "reader")
  }

  static async set(cluster: KafkaCluster, showing: Showing, suffix: string): Promise<ProducerStage> {
    const stage = new ProducerStage(cluster, showing, suffix)
    for (const topic of topics) await stage.#create(topic)
    await insist("a coordinator", () => stage.#reader.send(broker, findCoordinator("transaction", stage.#id)))
    showing.say(line(["", "response", "coordinator", "epoch", ...topics]))
    return stage
  }

  close(): void {
    for (const { client } of this.#names.keys()) client.close()
    this.#reader.close()
  }

  /** A new instance of the producer, which has called `initTransactions`. */
  async start(name: string, protocol: Protocol): Promise<ScriptedProducer> {
    const producer = new ScriptedProducer(new KafkaClient(this.#cluster, this.#history, name), this.#id, protocol)
    this.#names.set(producer, name)
    if (!(await this.step(`${name} starts, with ${protocol}`, producer.init(broker))))
      throw new Error(`Kafka gave ${name} no epoch.`)
    return producer
  }

  /** Adds the partition if the protocol requires it, and sends a record. Like Java's producer, it names the topic by id where it can. */
  async write(producer: ScriptedProducer, topic: Topic, value: string): Promise<boolean> {
    const what = `${this.#names.get(producer)} writes ${value} to ${topic}`
    const added = await producer.add(broker, this.#partition(topic))
    if (added.type !== "ok") return this.step(what, added)
    const batch = producer.nextBatch(this.#partition(topic), value)
    const topicData = (batch.request.topicData ?? []).map((one) => ({
      ...one,
      topicId: this.#topicIds.get(topic) ?? "",
    }))
    return this.step(what, producer.ask(broker, { ...batch, request: { ...batch.request, topicData }, maxVersion: 13 }))
  }

  end(producer: ScriptedProducer, how: "commit" | "abort"): Promise<boolean> {
    return this.step(`${this.#names.get(producer)} ${how}s`, producer.end(broker, how))
  }

  /** Waits for the answer to a request, and then for the markers of a transaction that it ended. */
  async step(what: string, request: Result<unknown> | Promise<Result<unknown>>): Promise<boolean> {
    const answer = await request
    const state = await waitFor("the markers", async () => {
      const cells = await this.#state()
      return !cells?.[0].startsWith("Prepare") && cells
    })
    const logs = topics.map((topic) => this.log(topic).map(wordsOf).join(" "))
    const success = "offset" in answer ? `offset ${answer.offset}` : "ok"
    const said = answer.type === "ok" ? success : `${answer.error}`
    this.#say(line([what, said, ...state, ...logs]))
    return answer.type === "ok"
  }

  /** Waits until the coordinator has forgotten the transactional id. */
  async expiry(): Promise<void> {
    await waitFor("the id to expire", async () => (await this.#state())?.[0] === unknown, { seconds: 120, pause: 250 })
    await this.step("the transactional id expires", { type: "ok" })
  }

  /** The batches in the broker's file. */
  log(topic: Topic): readonly Batch[] {
    const folder = join(this.#cluster.processes.home(`${broker}`), "data", this.#partition(topic))
    return readBatches(readFileSync(join(folder, `${"0".repeat(20)}.log`)))
  }

  topicName(topic: Topic): string {
    return topic + this.#suffix
  }

  /** Reads both topics with `read_committed`, and judges what all clients saw. No transaction may be open. */
  async judge(): Promise<RecordedOutcome> {
    const reads: string[] = []
    for (const topic of topics) {
      const fetch = fetchFrom(this.#partition(topic), 0, { isolation: "read_committed", final: true })
      const { records } = await insist(`a read of ${topic}`, () => this.#reader.record(broker, fetch))
      reads.push(`read_committed returns from ${topic}: ${records.map(([, value]) => value).join(" ") || "nothing"}`)
    }
    return judged(this.#history, reads)
  }

  get #id(): string {
    return `shop${this.#suffix}`
  }

  async #state(): Promise<readonly [state: string, epoch: string] | undefined> {
    const described = await this.#cluster.ask(broker, "DescribeTransactions", { transactionalIds: [this.#id] })
    const [state] = described?.transactionStates ?? []
    if (state?.errorCode === 0) return [state.transactionState, `${state.producerEpoch}`]
    return state && errorName(state.errorCode) === "TRANSACTIONAL_ID_NOT_FOUND" ? [unknown, ""] : undefined
  }

  #partition(topic: Topic): Partition {
    return `${this.topicName(topic)}-0`
  }

  async #create(topic: Topic): Promise<void> {
    const wanted = [{ name: this.topicName(topic), numPartitions: 1, replicationFactor: 1 }]
    const timeout = 120_000
    const answer = await this.#cluster.ask(broker, "CreateTopics", { topics: wanted, timeoutMs: timeout }, { timeout })
    const [created] = answer?.topics ?? []
    if (created?.errorCode !== 0) throw new Error(`Kafka did not create ${topic}: ${JSON.stringify(created)}`)
    this.#topicIds.set(topic, created.topicId)
    await insist(`a leader of ${topic}`, () => this.#reader.send(broker, offsets(this.#partition(topic), "latest")))
  }
}

const wordsOf = (batch: Batch): string =>
  isData(batch) ? batch.records.map(({ value }) => `${value}`).join(" ") : batch.kind.toUpperCase()

/** Repeats a request until it succeeds. */
export function insist<Answer extends Result<unknown>>(
  what: string,
  send: () => Promise<Answer>,
): Promise<Extract<Answer, { type: "ok" }>> {
  const isOk = (answer: Answer): answer is Extract<Answer, { type: "ok" }> => answer.type === "ok"
  return waitFor(what, () => send().then((answer) => isOk(answer) && answer))
}
