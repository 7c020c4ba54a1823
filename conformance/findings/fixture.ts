import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { RealClusterPlan } from "../../tools/real-servers/kafka-settings.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import { HistoryRecorder } from "../../tools/wire/recorder/history.ts"
import { fetchFrom, listOffsets, type ProduceAcks, produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import { type KafkaCallResult, KafkaClient } from "../../tools/wire/recorder/kafka/client.ts"
import { KafkaAdmin } from "./admin.ts"
import { type FindingRunOptions, judgeRun, type RecordedFindingResult } from "./finding.ts"
import { type PartitionColumn, PartitionObserver } from "./partition-view.ts"

interface FixtureOptions {
  /** The broker that gets admin calls. By default, the first one of the plan. */
  readonly admin?: number | undefined
  /** What `show` prints about the partition. With this option, `withFixture` prints the head of the table. */
  readonly columns?: readonly PartitionColumn[] | undefined
  /** For a run that watches another partition than `orders-0`. */
  readonly createView?:
    | ((cluster: RealKafkaCluster, columns: readonly PartitionColumn[]) => PartitionObserver)
    | undefined
}

/** Long enough that a busy machine does not fail a read. */
const readTimeoutMs = 60_000

/** Starts a cluster, runs the steps of a finding on it, and stops it. */
export async function withFixture<T>(
  attempt: FindingRunOptions,
  { admin, columns, createView, ...plan }: Omit<RealClusterPlan, "release" | "classes"> & FixtureOptions,
  steps: (fixture: KafkaFixture) => Promise<T>,
): Promise<T> {
  const cluster = await RealKafkaCluster.start({ ...plan, release: attempt.release, classes: attempt.classes })
  const fixture = new KafkaFixture(cluster, attempt, { admin, columns, createView })
  try {
    if (columns) attempt.say(fixture.view.head())
    return await steps(fixture)
  } finally {
    fixture.closeClients()
    await cluster.close()
  }
}

/** What one run on real Kafka works with: admin calls, clients that record a history, and a table of steps. Runs can share a cluster. */
export class KafkaFixture {
  readonly cluster: RealKafkaCluster
  readonly admin: KafkaAdmin
  readonly history: HistoryRecorder
  readonly view: PartitionObserver
  readonly reader: KafkaClient
  readonly say: FindingRunOptions["say"]
  readonly #clients: KafkaClient[] = []

  constructor(
    cluster: RealKafkaCluster,
    { say, isControl }: Pick<FindingRunOptions, "isControl" | "say">,
    options: FixtureOptions = {},
  ) {
    const { release, brokers, settings } = cluster.plan
    const { admin = brokers[0] ?? 1, columns = [], createView } = options
    const minInsyncReplicas = Number(settings?.["min.insync.replicas"] ?? 2)
    this.cluster = cluster
    this.admin = new KafkaAdmin(cluster, admin)
    this.history = new HistoryRecorder("kafka", { minInsyncReplicas }, { release, isControl })
    this.view = createView?.(cluster, columns) ?? new PartitionObserver(cluster, "orders", columns)
    this.reader = new KafkaClient(cluster, this.history, "reader")
    this.say = say
  }

  client(name: string | number = this.#clients.length + 1): KafkaClient {
    const client = new KafkaClient(this.cluster, this.history, name)
    this.#clients.push(client)
    return client
  }

  closeClients(): void {
    for (const client of [this.reader, ...this.#clients]) client.close()
  }

  /** Prints a step, and the state of the partition after it. */
  async show(step: string): Promise<void> {
    this.history.note({ note: step })
    this.say(await this.view.row(step))
  }

  /** Waits until some broker's metadata names this leader. The leader itself may be paused. */
  waitForLeader(broker: number, topic = this.view.topic): Promise<unknown> {
    const view = new PartitionObserver(this.cluster, topic, [])
    return until(`broker ${broker} to lead ${topic}`, async () => (await view.state())?.leaderId === broker)
  }

  /** Waits until the broker itself acts as the leader. */
  waitUntilServing(broker: number, topic: string): Promise<unknown> {
    return retryUntilOk(`broker ${broker} to serve ${topic}`, () =>
      this.reader.send(broker, listOffsets(`${topic}-0`, "latest")),
    )
  }

  /** Writes a record until it is acknowledged. */
  write(client: KafkaClient, broker: number, value: string, acks: ProduceAcks): Promise<unknown> {
    return retryUntilOk(`${value} to be written`, () =>
      client.record(broker, produce(this.view.partition, [value], { acks })),
    )
  }

  /** Reads each topic from its leader with `read_committed`, and shows the result as a step. */
  async showCommitted(leaders: Readonly<Record<string, number>>, { final = false } = {}): Promise<void> {
    const values: string[] = []
    const blocked: string[] = []
    for (const [topic, leader] of Object.entries(leaders)) {
      const call = fetchFrom(`${topic}-0`, 0, { isolation: "read_committed", ...(final && { final }) })
      const response = await this.reader.record(leader, { ...call, timeout: readTimeoutMs })
      if (response.type !== "ok") throw new Error(`Broker ${leader} did not serve ${topic}: ${response.error}`)
      values.push(...response.records.map(([, value]) => value))
      if (response.lastStable < response.highWatermark) blocked.push(`, and ${topic} is stuck`)
    }
    await this.show(`read_committed returns ${values.join(" and ") || "nothing"}${blocked.join("")}`)
  }

  /** Checks the history, and adds what these brokers logged about the partition. */
  judge(brokers: readonly number[]): RecordedFindingResult {
    const logs = brokers.flatMap((broker) => this.view.relevantLogLines(broker))
    return judgeRun(this.history, logs)
  }
}

/** A condition may depend on a broker that is still starting. */
const polling = { seconds: startupPolling.seconds }

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<unknown> =>
  waitFor(what, holds, polling)

export function retryUntilOk<Response extends KafkaCallResult<unknown>>(
  what: string,
  send: () => Promise<Response>,
): Promise<Extract<Response, { type: "ok" }>> {
  const isOk = (response: Response): response is Extract<Response, { type: "ok" }> => response.type === "ok"
  return waitFor(what, () => send().then((response) => isOk(response) && response), polling)
}
