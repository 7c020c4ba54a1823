import { KafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import type { ClusterPlan } from "../../src/real-servers/kafka-settings.ts"
import type { Settings } from "../../src/real-servers/server-processes.ts"
import { waitFor } from "../../src/real-servers/waiting.ts"
import { History } from "../../src/wire/recorder/history.ts"
import { type Acks, produce } from "../../src/wire/recorder/kafka/calls/logs.ts"
import { KafkaClient } from "../../src/wire/recorder/kafka/client.ts"
import type { Attempt } from "./finding.ts"
import { type Column, PartitionView } from "./partition-view.ts"

interface Setting {
  /** The server that gets requests to create and to move partitions. It must never stop. */
  readonly admin: number
  readonly columns: readonly Column[]
  /** For a run that watches another partition than `orders-0`. */
  readonly viewOf?: (cluster: KafkaCluster, columns: readonly Column[]) => PartitionView
}

/** Where records are lost: a cluster, a topic with one partition, and clients that write down what they see. */
export class Stage {
  readonly cluster: KafkaCluster
  readonly history: History
  readonly view: PartitionView
  readonly #say: Attempt["say"]
  readonly #admin: number
  readonly #clients: KafkaClient[] = []

  private constructor(cluster: KafkaCluster, { say, release, isControl }: Attempt, admin: number, view: PartitionView) {
    this.cluster = cluster
    this.view = view
    const minInsyncReplicas = Number(cluster.plan.settings?.["min.insync.replicas"] ?? 2)
    this.history = new History("kafka", { minInsyncReplicas }, { release, isControl })
    this.#say = say
    this.#admin = admin
  }

  static async set(
    attempt: Attempt,
    plan: Omit<ClusterPlan, "release" | "classes">,
    { admin, columns, viewOf }: Setting,
  ): Promise<Stage> {
    const { release, classes, say } = attempt
    const cluster = await KafkaCluster.start({ ...plan, release, classes })
    const view = viewOf?.(cluster, columns) ?? new PartitionView(cluster, "orders", columns)
    say(view.head())
    return new Stage(cluster, attempt, admin, view)
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close()
    await this.cluster.close()
  }

  client(name: string | number = this.#clients.length + 1): KafkaClient {
    const client = new KafkaClient(this.cluster, this.history, name)
    this.#clients.push(client)
    return client
  }

  /** Prints a step, and how the partition is after it. */
  async show(what: string): Promise<void> {
    this.history.note({ note: what })
    this.#say(await this.view.row(what))
  }

  async create(topic: string, brokerIds: readonly number[], partitions = 1, settings: Settings = {}): Promise<void> {
    const assignments = Array.from({ length: partitions }, (_, partitionIndex) => ({ partitionIndex, brokerIds }))
    const configs = Object.entries(settings).map(([name, value]) => ({ name, value: `${value}` }))
    const assigned = { numPartitions: -1, replicationFactor: -1, assignments, configs }
    await this.cluster.ask(this.#admin, "CreateTopics", { topics: [{ name: topic, ...assigned }], timeoutMs: 1000 })
  }

  async reassign(replicas: readonly number[], name = this.view.topic): Promise<void> {
    const topics = [{ name, partitions: [{ partitionIndex: 0, replicas }] }]
    const answer = await this.cluster.ask(
      this.#admin,
      "AlterPartitionReassignments",
      { topics, timeoutMs: 60_000 },
      { timeout: 60_000, connectTimeout: 60_000 },
    )
    const refusals = answer?.responses.flatMap(({ partitions }) =>
      partitions.filter(({ errorCode }) => errorCode !== 0),
    )
    if (refusals?.length !== 0) throw new Error(`Kafka did not move the partition: ${JSON.stringify(refusals)}`)
  }

  async setMinIsr(replicas: number): Promise<void> {
    const configs = [{ name: "min.insync.replicas", configOperation: 0, value: `${replicas}` }]
    const resources = [{ resourceType: 2, resourceName: this.view.topic, configs }]
    const answer = await this.cluster.ask(this.#admin, "IncrementalAlterConfigs", { resources, validateOnly: false })
    if (answer?.responses[0]?.errorCode !== 0)
      throw new Error(`Kafka did not change the topic: ${JSON.stringify(answer)}`)
  }

  async elect(topic = this.view.topic): Promise<void> {
    const topicPartitions = [{ topic, partitions: [0] }]
    await this.cluster.ask(this.#admin, "ElectLeaders", { electionType: 0, topicPartitions, timeoutMs: 2000 })
  }

  leads(broker: number): Promise<unknown> {
    return waitFor(`broker ${broker} to lead`, async () => (await this.view.state())?.leaderId === broker)
  }

  /** Writes a record until it is acknowledged. */
  write(client: KafkaClient, broker: number, value: string, acks: Acks): Promise<unknown> {
    const send = async () =>
      (await client.record(broker, produce(this.view.partition, [value], { acks }))).type === "ok"
    return waitFor(`${value} to be written`, send)
  }
}
