// Controls and reads the KRaft controllers of a real cluster. `RealQuorum` is the interface that it shares with
// ZooKeeper.

import type { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import { parseReleaseLine } from "../../real-servers/releases.ts"
import type { ServerProcesses } from "../../real-servers/server-processes.ts"
import type { WirePartitionMetadata } from "../../wire/kafka/messages.ts"
import { ask } from "./ask.ts"
import {
  type AssignedPartition,
  type ControllerView,
  type MetadataByBroker,
  type RealQuorum,
  sortIds,
} from "./quorum.ts"

const metadataLog = { topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }

/** Controllers that are processes of their own. Their node ids are the smallest from 1 on that no broker has. */
export class KraftQuorum implements RealQuorum {
  readonly processes: ServerProcesses
  readonly #kafka: RealKafkaCluster

  constructor(kafka: RealKafkaCluster) {
    this.processes = kafka.processes
    this.#kafka = kafka
  }

  nameOf(id: number): string {
    return `${this.#nodeOf(id)}`
  }

  start(id: number): void {
    this.#kafka.restart(this.#nodeOf(id))
  }

  replaceDisk(id: number): void {
    this.#kafka.replaceDisk(this.#nodeOf(id))
  }

  isolate(id: number): void {
    for (const other of this.#kafka.plan.controllers)
      if (other !== this.#nodeOf(id)) this.#kafka.links.cut(this.#nodeOf(id), other)
  }

  heal(): void {
    this.#kafka.links.healAll()
  }

  async isServing(id: number): Promise<boolean> {
    const response = await ask(this.#kafka, this.#nodeOf(id), "DescribeQuorum", { topics: [metadataLog] })
    return response?.topics[0]?.partitions[0]?.errorCode === 0
  }

  async leaderOf(up: readonly number[]): Promise<number | undefined> {
    const describe = (id: number) => ask(this.#kafka, this.#nodeOf(id), "DescribeQuorum", { topics: [metadataLog] })
    const responses = (await Promise.all(up.map(describe))).map((response) => response?.topics[0]?.partitions[0])
    const [led, rival] = responses.filter((response) => response?.errorCode === 0)
    if (led === undefined || rival !== undefined || responses.includes(undefined) || led.highWatermark < 0)
      return undefined
    const current = led.currentVoters.filter(({ logEndOffset }) => logEndOffset >= led.highWatermark)
    const allFollow = up.every((id) => current.some(({ replicaId }) => replicaId === this.#nodeOf(id)))
    return allFollow ? up.find((id) => this.#nodeOf(id) === led.leaderId) : undefined
  }

  /** Only brokers describe topics, so one must be up. */
  async read(brokerMetadata: MetadataByBroker): Promise<ControllerView | string> {
    const [broker = 0] = brokerMetadata.keys()
    const [described, moves] = await Promise.all([
      this.#describe(broker, brokerMetadata),
      ask(this.#kafka, broker, "ListPartitionReassignments", { topics: null }),
    ])
    if (described === undefined || moves?.errorCode !== 0) return `broker ${broker} does not describe the topics`
    const assigned = (topic: string, partition: WirePartitionMetadata): AssignedPartition => {
      const moving = moves.topics.find(({ name }) => name === topic)?.partitions
      const move = moving?.find(({ partitionIndex }) => partitionIndex === partition.partitionIndex)
      return {
        leader: partition.leaderId < 0 ? null : partition.leaderId,
        epoch: partition.leaderEpoch,
        isr: sortIds(partition.isrNodes),
        replicas: partition.replicaNodes,
        adding: sortIds(move?.addingReplicas ?? []),
        removing: sortIds(move?.removingReplicas ?? []),
        elr: sortIds(partition.eligibleLeaderReplicas ?? []),
      }
    }
    const topics = described.map(({ name, partitions }): [string, readonly AssignedPartition[]] => {
      const inOrder = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
      return [`${name}`, inOrder.map((partition) => assigned(`${name}`, partition))]
    })
    return { topics: new Map(topics), unfinished: replicasWithoutDisk(brokerMetadata) }
  }

  async close(): Promise<void> {}

  /** Eligible leader replicas came with 4.0, and only `DescribeTopicPartitions` shows them. */
  async #describe(broker: number, brokerMetadata: MetadataByBroker): Promise<readonly DescribedTopic[] | undefined> {
    if (parseReleaseLine(this.#kafka.plan.release) < 400) return brokerMetadata.get(broker)?.topics
    const response = await ask(this.#kafka, broker, "DescribeTopicPartitions", { topics: [] })
    // A response with a cursor has only some of the partitions.
    return response?.nextCursor === null ? response.topics : undefined
  }

  #nodeOf(id: number): number {
    return this.#kafka.plan.controllers[id - 1] as number
  }
}

interface DescribedTopic {
  readonly name: string | null
  readonly partitions: readonly WirePartitionMetadata[]
}

/** A broker with a new disk tells the controller which replicas are on it. Until then they count as offline. */
function replicasWithoutDisk(brokerMetadata: MetadataByBroker): readonly string[] {
  const [metadata] = brokerMetadata.values()
  return (metadata?.topics ?? []).flatMap(({ name, partitions }) =>
    partitions.flatMap(({ partitionIndex, offlineReplicas }) =>
      offlineReplicas
        .filter((broker) => brokerMetadata.has(broker))
        .map((broker) => `${name}-${partitionIndex} is offline on broker ${broker}`),
    ),
  )
}
