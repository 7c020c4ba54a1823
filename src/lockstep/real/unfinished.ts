import type { KafkaCluster } from "../../servers/kafka-cluster.ts"
import type { PartitionMetadata } from "../../wire/kafka/messages.ts"
import type { PartitionView } from "../tape/tape.ts"
import { ask, resourceTypes } from "./ask.ts"
import { checkpointOf } from "./disks.ts"
import type { Sight, Views } from "./look.ts"
import { sorted } from "./quorum.ts"

/** Why the brokers do not know yet who is up. Undefined if they do. No cluster rests like that. */
export function disagreementIn({ told, controller }: Sight): string | undefined {
  const up = [...told.keys()]
  for (const [broker, { brokers, controllerId }] of told) {
    const known = sorted(brokers.map(({ nodeId }) => nodeId))
    if (`${known}` !== `${up}`) return `broker ${broker} knows the brokers [${known}], and [${up}] are up`
    if (controller !== undefined && controllerId !== controller) return `broker ${broker} does not know the controller`
  }
  return undefined
}

/** The partitions of which a broker has other metadata than the controller. */
export function staleMetadata({ topics, told }: Sight): readonly string[] {
  return [...told].flatMap(([broker, metadata]) => {
    const known = new Map(metadata.topics.map(({ name, partitions }) => [name, partitions]))
    return [...topics].flatMap(([topic, views]) =>
      views.flatMap((view, index) => {
        const partition = known.get(topic)?.find(({ partitionIndex }) => partitionIndex === index)
        const isCurrent = view.epoch < 0 || (partition !== undefined && isSame(partition, view, [...told.keys()]))
        return isCurrent ? [] : [`broker ${broker} has old metadata of ${topic}-${index} in epoch ${view.epoch}`]
      }),
    )
  })
}

/** Metadata names no leader that is down. */
function isSame(
  partition: PartitionMetadata,
  { leader, epoch, isr, replicas }: PartitionView,
  up: readonly number[],
): boolean {
  return (
    partition.leaderId === (up.find((broker) => broker === leader) ?? -1) &&
    partition.leaderEpoch === epoch &&
    `${sorted(partition.isrNodes)}` === `${isr}` &&
    `${partition.replicaNodes}` === `${replicas}`
  )
}

/** What leaders and followers should still do. It uses no rule of the model, only what holds in a healthy partition. */
export async function unfinishedReplication(
  kafka: KafkaCluster,
  up: readonly number[],
  topics: Views,
): Promise<readonly string[]> {
  const checkpoints = new Map(up.map((broker) => [broker, checkpointOf(kafka, broker)]))
  const behind = [...topics].filter(([, views]) => views.some(isEndBehind)).map(([topic]) => topic)
  const minIsrs = await minIsrsOf(kafka, up, behind)
  return [...topics].flatMap(([topic, views]) =>
    views.flatMap((view, index) => {
      const checkpoint = (broker: number): number => checkpoints.get(broker)?.get(`${topic}-${index}`) ?? 0
      const work = workLeft(view, minIsrs.get(topic) ?? 1, checkpoint)
      return work === undefined ? [] : [`${topic}-${index} ${work}: ${JSON.stringify(view)}`]
    }),
  )
}

export function workLeft(
  view: PartitionView,
  minIsr: number,
  checkpoint: (broker: number) => number,
): string | undefined {
  const { leader, isr, logs, end, replicas } = view
  const led = leader === null ? undefined : logs[leader]
  if (led === undefined) return undefined
  const live = Object.keys(logs).map(Number)
  if (`${live}` !== `${isr}`) return "has an ISR that differs from the replicas that are up"
  if (live.some((broker) => `${logs[broker]}` !== `${led}`)) return "has logs that differ"
  // Below the minimum ISR, the high watermark may stand still. Then a new leader cannot name the latest offset.
  const mayWait =
    isr.length < Math.min(minIsr, replicas.length) && (typeof end === "number" || end === "OFFSET_NOT_AVAILABLE")
  if (isEndBehind(view) && !mayWait) return "has a high watermark below the end of its log"
  const isSaved = typeof end !== "number" || live.every((broker) => checkpoint(broker) === end)
  return isSaved ? undefined : "has a high watermark that is not on all disks"
}

function isEndBehind({ leader, logs, end }: PartitionView): boolean {
  return leader !== null && end !== logs[leader]?.length
}

async function minIsrsOf(
  kafka: KafkaCluster,
  [broker]: readonly number[],
  topics: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  if (broker === undefined || topics.length === 0) return new Map()
  const configurationKeys = ["min.insync.replicas"]
  const resources = topics.map((resourceName) => ({
    resourceType: resourceTypes.topic,
    resourceName,
    configurationKeys,
  }))
  const answer = await ask(kafka, broker, "DescribeConfigs", { resources }, 3000)
  return new Map(answer?.results.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value ?? 1)]))
}
