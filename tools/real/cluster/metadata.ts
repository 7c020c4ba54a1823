// Checks whether the brokers' metadata has caught up with the cluster. Until it has, the cluster has not settled.

import { type ActiveCut, reachesController } from "../../../src/driver/instance/cuts.ts"
import type { PartitionView } from "../../../src/driver/instance/recording.ts"
import type { WirePartitionMetadata } from "../../wire/kafka/messages.ts"
import { type MetadataByBroker, sortIds } from "./quorum.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** Describes a broker whose list of live brokers, or whose controller, is out of date. Undefined if none is. */
export function findDisagreement(brokerMetadata: MetadataByBroker, controller?: number): string | undefined {
  const up = [...brokerMetadata.keys()]
  for (const [broker, { brokers, controllerId }] of brokerMetadata) {
    const known = sortIds(brokers.map(({ nodeId }) => nodeId))
    if (`${known}` !== `${up}`) return `broker ${broker} knows the brokers [${known}], and [${up}] are up`
    if (controller !== undefined && controllerId !== controller) return `broker ${broker} does not know the controller`
  }
  return undefined
}

/**
 * The partitions of which a broker has other metadata than the controller. It skips brokers that a cut separates from
 * the controller, and partitions that never had a leader (epoch -1).
 */
export function findStaleMetadata(
  { topics, brokerMetadata, controller }: ClusterSnapshot,
  cut: ActiveCut,
): readonly string[] {
  const informed = [...brokerMetadata].filter(([broker]) => reachesController(cut, broker, controller))
  return informed.flatMap(([broker, metadata]) => {
    const known = new Map(metadata.topics.map(({ name, partitions }) => [name, partitions]))
    return [...topics].flatMap(([topic, views]) =>
      views.flatMap((view, index) => {
        const partition = known.get(topic)?.find(({ partitionIndex }) => partitionIndex === index)
        const isCurrent =
          view.epoch < 0 || (partition !== undefined && isSame(partition, view, [...brokerMetadata.keys()]))
        return isCurrent ? [] : [`broker ${broker} has stale metadata for ${topic}-${index} in epoch ${view.epoch}`]
      }),
    )
  })
}

/** Whether a broker's metadata matches the controller's view. Metadata reports a leader that is down as -1. */
function isSame(
  partition: WirePartitionMetadata,
  { leader, epoch, isr, replicas }: PartitionView,
  up: readonly number[],
): boolean {
  return (
    partition.leaderId === (up.find((broker) => broker === leader) ?? -1) &&
    partition.leaderEpoch === epoch &&
    `${sortIds(partition.isrNodes)}` === `${isr}` &&
    `${partition.replicaNodes}` === `${replicas}`
  )
}
