import type { KafkaCluster } from "../../../real-servers/kafka-cluster.ts"
import { errorName } from "../../../wire/kafka/errors.ts"
import type { PartitionView } from "../recording/tape.ts"
import { ask } from "./ask.ts"
import { recordsOn } from "./disks.ts"
import { type Stored, sorted, type Told } from "./quorum.ts"
import type { Servers } from "./servers.ts"

export type Views = ReadonlyMap<string, readonly PartitionView[]>

/** The cluster at one moment, at rest or not. */
export interface Sight extends Stored {
  readonly topics: Views
  readonly told: Told
}

/** Reads the controller's state, the metadata of the brokers, and their logs. A text says why that is not possible now. */
export async function look(servers: Servers): Promise<Sight | string> {
  const told = await toldBy(servers, null)
  if (typeof told === "string") return told
  const stored = await servers.quorum.read(told)
  if (typeof stored === "string") return stored
  const topics = await withLogs(servers, stored.topics)
  return typeof topics === "string" ? topics : { ...stored, told, topics }
}

/** Adds what the replicas that are up have now. */
export async function withLogs(servers: Servers, topics: Stored["topics"]): Promise<Views | string> {
  const { kafka } = servers
  const up = servers.up("broker")
  const answers = await Promise.all(up.map((broker) => endsAt(kafka, broker, topics)))
  if (answers.includes(undefined)) return `broker ${up[answers.indexOf(undefined)]} does not respond to ListOffsets`
  const ends = new Map(answers.flatMap((answer) => answer ?? []))
  const views = [...topics].map(([topic, partitions]): [string, readonly PartitionView[]] => [
    topic,
    partitions.map((partition, index) => {
      const live = sorted(partition.replicas.filter((broker) => up.includes(broker)))
      const logs = Object.fromEntries(live.map((broker) => [broker, recordsOn(kafka, broker, `${topic}-${index}`)]))
      return { ...partition, logs, end: ends.get(`${topic}-${index}`) ?? null }
    }),
  ])
  return new Map(views.sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** The metadata of all topics, or with `[]` only that of the brokers. */
export async function toldBy(servers: Servers, topics: null | readonly []): Promise<Told | string> {
  const up = servers.up("broker")
  const answers = await Promise.all(up.map((broker) => ask(servers.kafka, broker, "Metadata", { topics }, 10_000)))
  const silent = up.filter((_, index) => answers[index] === undefined)
  if (silent.length > 0) return `the brokers [${silent}] do not respond`
  return new Map(answers.flatMap((answer, index) => (answer === undefined ? [] : [[up[index] ?? 0, answer]])))
}

type End = readonly [partition: string, end: number | string]

/** The latest offsets of the partitions that a broker leads. */
async function endsAt(
  kafka: KafkaCluster,
  broker: number,
  stored: Stored["topics"],
): Promise<readonly End[] | undefined> {
  const topics = [...stored].flatMap(([name, all]) => {
    const partitions = all.flatMap(({ leader }, partitionIndex) =>
      leader === broker ? [{ partitionIndex, timestamp: -1 }] : [],
    )
    return partitions.length === 0 ? [] : [{ name, partitions }]
  })
  if (topics.length === 0) return []
  const answer = await ask(kafka, broker, "ListOffsets", { topics })
  return answer?.topics.flatMap(({ name, partitions }) =>
    partitions.map(
      ({ partitionIndex, errorCode, offset }): End => [
        `${name}-${partitionIndex}`,
        errorCode === 0 ? offset : errorName(errorCode),
      ],
    ),
  )
}
