// Reads the state of a real cluster in the form that is compared with the model: the controller's view of each
// partition, the records on each running replica, and the leader's latest offset.
//
// Where a function returns a string in place of its result, the string says why the cluster cannot be read now.

import { withStaleLeaders } from "../../../src/driver/instance/cuts.ts"
import type { PartitionView } from "../../../src/driver/instance/recording.ts"
import type { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import { errorName } from "../../wire/kafka/errors.ts"
import { ask } from "./ask.ts"
import { readLogRecords } from "./disks.ts"
import { type ControllerView, type MetadataByBroker, sortIds } from "./quorum.ts"
import type { RealServers } from "./servers.ts"

export type TopicViews = ReadonlyMap<string, readonly PartitionView[]>

/** The cluster at one moment, at rest or not. */
export interface ClusterSnapshot extends ControllerView {
  readonly topics: TopicViews
  readonly brokerMetadata: MetadataByBroker
}

/** Reads the controller's state, the metadata of the brokers, and their logs. */
export async function takeSnapshot(servers: RealServers): Promise<ClusterSnapshot | string> {
  const brokerMetadata = await fetchMetadata(servers, null)
  if (typeof brokerMetadata === "string") return brokerMetadata
  const stored = await servers.quorum.read(brokerMetadata)
  if (typeof stored === "string") return stored
  const topics = await withLogs(servers, stored.topics)
  return typeof topics === "string" ? topics : { ...stored, brokerMetadata, topics }
}

/** Adds the records of the running replicas, and the latest offsets, to the controller's view of the partitions. */
export async function withLogs(servers: RealServers, topics: ControllerView["topics"]): Promise<TopicViews | string> {
  const { kafka } = servers
  const up = servers.up("broker")
  const responses = await Promise.all(up.map((broker) => fetchEndOffsets(kafka, broker, topics)))
  if (responses.includes(undefined)) return `broker ${up[responses.indexOf(undefined)]} does not respond to ListOffsets`
  const ends = new Map(responses.flatMap((response) => response ?? []))
  const views = [...topics].map(([topic, partitions]): [string, readonly PartitionView[]] => [
    topic,
    partitions.map((partition, index) => {
      const live = sortIds(partition.replicas.filter((broker) => up.includes(broker)))
      const logs = Object.fromEntries(
        live.map((broker) => [broker, readLogRecords(kafka, broker, `${topic}-${index}`)]),
      )
      const endAt = (broker: number | null) => ends.get(`${topic}-${index}@${broker}`) ?? null
      const view = { ...partition, logs, end: endAt(partition.leader) }
      return kafka.plan.hasRelays ? withStaleLeaders(view, endAt) : view
    }),
  ])
  return new Map(views.sort(([a], [b]) => (a < b ? -1 : 1)))
}

/**
 * With `null`, the metadata of all topics, and with `[]` only that of the brokers. Each broker gets 10 seconds to
 * respond.
 */
export async function fetchMetadata(
  servers: RealServers,
  topics: null | readonly [],
): Promise<MetadataByBroker | string> {
  const up = servers.members("broker")
  const responses = await Promise.all(up.map((broker) => ask(servers.kafka, broker, "Metadata", { topics }, 10_000)))
  const silent = up.filter((_, index) => responses[index] === undefined)
  if (silent.length > 0) return `the brokers [${silent}] do not respond`
  return new Map(responses.flatMap((response, index) => (response === undefined ? [] : [[up[index] ?? 0, response]])))
}

type End = readonly [replica: string, end: number | string]

/** The latest offsets of the partitions that a broker leads. With relays, any broker may think that it does. */
async function fetchEndOffsets(
  kafka: RealKafkaCluster,
  broker: number,
  stored: ControllerView["topics"],
): Promise<readonly End[] | undefined> {
  const topics = [...stored].flatMap(([name, all]) => {
    const partitions = all.flatMap(({ leader }, partitionIndex) =>
      leader === broker || kafka.plan.hasRelays ? [{ partitionIndex, timestamp: -1 }] : [],
    )
    return partitions.length === 0 ? [] : [{ name, partitions }]
  })
  if (topics.length === 0) return []
  const response = await ask(kafka, broker, "ListOffsets", { topics })
  return response?.topics.flatMap(({ name, partitions }) =>
    partitions.map(
      ({ partitionIndex, errorCode, offset }): End => [
        `${name}-${partitionIndex}@${broker}`,
        errorCode === 0 ? offset : errorName(errorCode),
      ],
    ),
  )
}
