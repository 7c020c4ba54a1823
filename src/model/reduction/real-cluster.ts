// The brokers, voters and partitions that a configuration describes, whatever their number.

import { createKafka, listBrokerIds } from "../broker/index.ts"
import { initialTopics } from "../broker/initial.ts"
import { partitionName } from "../broker/names.ts"
import { listAssigned } from "../broker/partition-ids.ts"
import type { TopicConfig } from "../broker/topics-config.ts"
import type { KraftClusterConfig } from "../kraft/index.ts"
import { listCombinedNodes } from "../kraft/kraft.ts"
import type { Racks } from "../network/racks.ts"
import { internalTopicKeys } from "../transactions/replicated/config.ts"
import { transactionSupport } from "../transactions/replicated/support.ts"

/** The keys of both modes that say what a cluster consists of. */
export interface SizedConfig
  extends Pick<KraftClusterConfig, "kafka" | "transactions" | "sites" | "start" | "budgets"> {
  readonly kraft?: KraftClusterConfig["kraft"]
  readonly zookeeper?: { readonly servers: number; readonly racks?: Racks; readonly groups?: unknown }
}

export interface RealPartition {
  readonly name: string
  readonly topic: string
  /** The first is the preferred leader. */
  readonly replicas: readonly number[]
}

export interface RealCluster {
  readonly config: SizedConfig
  /** Those that run at the start, in ascending order. */
  readonly brokers: readonly number[]
  /** The users' topics, and one for the idle partitions of each internal topic whose replicas are listed. */
  readonly topics: SizedConfig["kafka"]["topics"]
  /** Those of these topics that exist at the start, by name. */
  readonly partitions: ReadonlyMap<string, RealPartition>
  /** By topic: the one partition of each internal topic that the model runs. */
  readonly internal: ReadonlyMap<string, RealPartition>
  /** By broker: the controller that shares its process. */
  readonly voterOf: ReadonlyMap<number, number>
}

export function listRealCluster(config: SizedConfig): RealCluster {
  const { kafka, kraft } = config
  const options = { stripesReplicas: kraft !== undefined, transactions: transactionSupport(config) }
  // Only the replica assignment is needed. It reads neither the mode's other rule choices nor its `StoredIsr`, hence the casts.
  const all = initialTopics(createKafka(kafka as never, undefined as never, options)).flatMap((one) =>
    listAssigned(one.topic, one).map(([name, replicas]) => ({ name, topic: one.topic, replicas })),
  )
  const isOwn = ({ topic }: RealPartition): boolean => Object.hasOwn(kafka.topics, topic)
  const idle = listIdleTopics(config, Object.keys(options.transactions?.internalTopics ?? {}))
  // The model runs partition 0 of an internal topic, so the idle partitions are numbered from 1.
  const ofIdle = idle.flatMap(([topic, { replicas = [] }]) =>
    replicas.map((brokers, at) => ({ name: partitionName(topic, at + 1), topic, replicas: brokers })),
  )
  const nodes = kraft === undefined ? [] : listCombinedNodes({ kafka, kraft })
  return {
    config,
    brokers: listBrokerIds(kafka).initial,
    topics: { ...kafka.topics, ...Object.fromEntries(idle) },
    partitions: new Map([...all.filter(isOwn), ...ofIdle].map((one) => [one.name, one])),
    internal: new Map(all.filter((one) => !isOwn(one)).map((one) => [one.topic, one])),
    voterOf: new Map(nodes.map(({ broker, voter }) => [broker, voter])),
  }
}

/** The model has one partition of an internal topic. The others end like those of an ordinary topic, which gets this suffix. */
const idleSuffix = ".idle"

export const toRealName = (partition: string): string =>
  partition.startsWith("__") ? partition.replace(idleSuffix, "") : partition

export const hasIdleTopic = ({ topics }: RealCluster, internal: string): boolean =>
  Object.hasOwn(topics, internal + idleSuffix)

/**
 * An ordinary topic for the idle partitions of each internal topic whose replicas are listed. `__transaction_state` gets none if
 * unclean elections are on: it never allows them, but the model has one such setting for all ordinary topics.
 */
const listIdleTopics = (
  { kafka, transactions }: SizedConfig,
  internal: readonly string[],
): readonly (readonly [string, TopicConfig])[] =>
  Object.entries(internalTopicKeys).flatMap(([name, key]) => {
    const { replicas: [first, ...replicas] = [], minInsyncReplicas = 1 } = transactions?.[key] ?? {}
    if (first === undefined || replicas.length === 0 || !internal.includes(name)) return []
    if (key === "stateTopic" && kafka.uncleanElection === "on") return []
    const topic = {
      partitions: replicas.length,
      replicationFactor: first.length,
      replicas,
      minInsyncReplicas,
      exists: true,
    }
    return [[name + idleSuffix, topic] as const]
  })
