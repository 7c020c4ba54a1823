// Reads a state of the model in the form in which a recording shows a real cluster, so that the two can be compared.

import type { BrokerBehaviour } from "../../model/broker/config.ts"
import {
  type BrokerId,
  type CommittedPartition,
  type DataPlane,
  type PartitionAssignment,
  partitionName,
  replicaName,
  type StoredMetadata,
  type TopicName,
} from "../../model/broker/index.ts"
import { isUp } from "../../model/broker/liveness.ts"
import { latestOffset } from "../../model/broker/replica/serve-consumer.ts"
import { committedVersion, type KraftCluster, metadataInLog } from "../../model/kraft/index.ts"
import { assignmentIn } from "../../model/zk-mode/controller/assignments.ts"
import { type ClusterState, metadataInZooKeeper, paths, type StoredTopic } from "../../model/zk-mode/index.ts"
import { authoritativeTree } from "../../model/zookeeper/index.ts"
import { type ActiveCut, isCutFromQuorum, withStaleLeaders } from "./cuts.ts"
import type { ClusterShape, PartitionView } from "./recording.ts"

/** What it takes to read the state of a model. */
export interface ViewOptions {
  readonly mode: ClusterShape["mode"]
  readonly behaviour: Pick<BrokerBehaviour, "latestOffset">
  /** Whether views have `staleLeaders`. */
  readonly hasRelays?: boolean | undefined
}

const sorted = (brokers: readonly BrokerId[] = []): readonly BrokerId[] => brokers.toSorted((a, b) => a - b)

/** Kafka's name for an error of the model. */
export const errorName = (error: string): string => (error === "NOT_LEADER" ? "NOT_LEADER_OR_FOLLOWER" : error)

const metadataOf = ({ mode }: ViewOptions, state: DataPlane): StoredMetadata =>
  mode === "kraft" ? metadataInLog(state as KraftCluster) : metadataInZooKeeper(state as ClusterState)

/** What a recording would show of a topic. Undefined if there is no such topic, or if it is marked for deletion. */
export function viewPartitions(
  viewed: ViewOptions,
  state: DataPlane,
  topic: TopicName,
  paused: readonly BrokerId[] = [],
): readonly PartitionView[] | undefined {
  const { topics, partitions } = metadataOf(viewed, state)
  if (topics[topic]?.isBeingDeleted) return undefined
  const responds = (broker: BrokerId): boolean => isUp(state, broker) && !paused.includes(broker)
  return topics[topic]?.assignment.map((replicas, index): PartitionView => {
    const partition = partitionName(topic, index)
    const stored = partitions.find((one) => one.partition === partition)
    const { leader = null, leaderEpoch: epoch = -1, isr, elr } = stored ?? {}
    const { adding, removing } = reassignmentOf(viewed, state, topic, index) ?? {}
    const records = (broker: BrokerId): readonly number[] =>
      state.replicas[replicaName(broker, partition)]?.log.flatMap((entry) => entry?.value ?? []) ?? []
    const view: PartitionView = {
      leader,
      epoch,
      isr: sorted(isr),
      replicas,
      adding: sorted(adding),
      removing: sorted(removing),
      elr: sorted(elr),
      logs: Object.fromEntries(replicas.filter(responds).map((broker) => [broker, records(broker)])),
      end: stored && leader !== null && responds(leader) ? endAt(viewed, state, leader, stored) : null,
    }
    // `withStaleLeaders` adds the other replicas that still respond to ListOffsets as leaders.
    return viewed.hasRelays
      ? withStaleLeaders(view, (broker) => (stored ? endAt(viewed, state, broker, stored) : null))
      : view
  })
}

function reassignmentOf(
  { mode }: ViewOptions,
  state: DataPlane,
  topic: TopicName,
  index: number,
): PartitionAssignment | undefined {
  if (mode === "kraft") return committedVersion(state as KraftCluster).metadata.partitions[partitionName(topic, index)]
  const node = authoritativeTree(state as ClusterState).nodes[paths.topic(topic)]
  return node && assignmentIn(node.data as StoredTopic, index)
}

/**
 * The response of a broker to ListOffsets for the latest offset. The real request names no leader epoch, so the replica's own
 * epoch is passed, which always passes the check.
 */
function endAt(
  viewed: ViewOptions,
  state: DataPlane,
  leader: BrokerId,
  { partition }: CommittedPartition,
): number | string {
  const replica = state.replicas[replicaName(leader, partition)] ?? null
  const result = latestOffset(viewed, replica, replica?.leaderEpoch ?? 0)
  return "latest" in result ? result.latest : errorName(result.error)
}

/** The brokers that run, and that the cluster does not count as alive although they reach its quorum. */
export function findLockedOut(
  viewed: ViewOptions,
  state: DataPlane,
  paused: readonly BrokerId[] = [],
  cut?: ActiveCut,
): readonly BrokerId[] {
  const { brokers } = metadataOf(viewed, state)
  return Object.keys(state.brokers)
    .map(Number)
    .filter((broker) => !isCutFromQuorum(cut, "broker", broker))
    .filter((broker) => isUp(state, broker) && !paused.includes(broker) && brokers[broker] === undefined)
}

/** With ZooKeeper: the broker that is the controller. */
export function controllerIn({ mode }: ViewOptions, state: DataPlane): BrokerId | undefined {
  if (mode === "kraft") return undefined
  const node = authoritativeTree(state as ClusterState).nodes[paths.controller]
  return (node?.data as { readonly broker: BrokerId } | undefined)?.broker
}
