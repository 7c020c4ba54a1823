import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { usesZooKeeper } from "../../tools/real-servers/kafka-settings.ts"
import type { WirePartitionMetadata } from "../../tools/wire/kafka/messages.ts"
import type { WireBatch } from "../../tools/wire/kafka/records/batch.ts"
import { readBatches, recordsOf } from "../../tools/wire/kafka/records.ts"

const brokers = [1, 2, 3]

/** What a row can show of a partition's metadata. */
const columns = {
  leader: ({ leaderId }: WirePartitionMetadata) => (leaderId < 0 ? "none" : leaderId),
  epoch: ({ leaderEpoch }: WirePartitionMetadata) => leaderEpoch,
  replicas: ({ replicaNodes }: WirePartitionMetadata) => replicaNodes.toSorted(),
  ISR: ({ isrNodes }: WirePartitionMetadata) => isrNodes,
  eligible: ({ eligibleLeaderReplicas }: WirePartitionMetadata) => eligibleLeaderReplicas?.toSorted(),
}

export type PartitionColumn = keyof typeof columns

/** The log file of a broker. Undefined if it has no replica. */
export function readLogFile(
  cluster: RealKafkaCluster,
  broker: number,
  partition: string,
): readonly WireBatch[] | undefined {
  const file = join(cluster.processes.home(`${broker}`), "data", partition, `${"0".repeat(20)}.log`)
  return existsSync(file) ? readBatches(readFileSync(file)) : undefined
}

/** The state of the only partition of a topic, from outside: metadata, the files of the logs, and what brokers print. */
export class PartitionObserver {
  readonly partition: `${string}-0`
  readonly topic: string
  readonly #cluster: RealKafkaCluster
  readonly #columns: readonly PartitionColumn[]

  constructor(cluster: RealKafkaCluster, topic: string, shown: readonly PartitionColumn[]) {
    this.#cluster = cluster
    this.#columns = shown
    this.topic = topic
    this.partition = `${topic}-0`
  }

  /** The newest metadata that a broker has. */
  async state(): Promise<WirePartitionMetadata | undefined> {
    return (await this.#states()).toSorted((a, b) => b.leaderEpoch - a.leaderEpoch)[0]
  }

  async #states(): Promise<readonly WirePartitionMetadata[]> {
    const { plan, running } = this.#cluster
    // Only this request shows eligible leader replicas. With ZooKeeper there are none.
    const api = usesZooKeeper(plan) ? "Metadata" : "DescribeTopicPartitions"
    const topics = [{ name: this.topic }]
    const responses = await Promise.all(running.map((broker) => this.#cluster.ask(broker, api, { topics })))
    return responses.flatMap((response) => response?.topics[0]?.partitions ?? [])
  }

  /** The records in the log file of a broker. Undefined if it has no replica. */
  log(broker: number): readonly string[] | undefined {
    const batches = readLogFile(this.#cluster, broker, this.partition)
    return batches && recordsOf(batches).map(([, value]) => value)
  }

  head(): string {
    return this.#line("", this.#columns, this.titles())
  }

  async row(what: string): Promise<string> {
    const state = await this.state()
    const cells = this.#columns.map((column) => (state === undefined ? "?" : columns[column](state)))
    return this.#line(what, cells, await this.logs())
  }

  /** What a broker printed about the run. */
  relevantLogLines(broker: number): readonly string[] {
    const about = this.about()
    return this.#cluster.processes
      .log(`${broker}`)
      .split("\n")
      .filter((line) => about.test(line))
      .map((line) => `broker ${broker}: ${line}`)
  }

  /** The heads of the columns that `logs` fills. */
  protected titles(): readonly string[] {
    return brokers.map((broker) => `broker ${broker}`)
  }

  protected async logs(): Promise<readonly string[]> {
    return brokers.map((broker) => {
      const log = this.log(broker)
      return log === undefined ? "-" : log.join(" ") || "empty"
    })
  }

  /** Matches the lines about leading, following and truncation. */
  protected about(): RegExp {
    return new RegExp(
      `(Leader|Follower) ${this.partition} .*starts at|Truncating partition ${this.partition} |${this.partition} .*ISR updated`,
    )
  }

  #line(what: string, cells: readonly unknown[], logs: readonly string[]): string {
    const padded = cells.map((cell, index) => `${cell}`.padEnd(Math.max(6, `${this.#columns[index]}`.length)))
    return [what.padEnd(62), ...padded, ...logs.map((log) => log.padEnd(12))].join(" ").trimEnd()
  }
}
