// What exercises the properties of brokers and clients.

import { sameData } from "../../src/engine/data.ts"
import type { Sometimes } from "../../src/engine/index.ts"
import type { Replica } from "../../src/model/broker/state.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { leaderServer } from "../../src/model/zookeeper/index.ts"
import { byAction, inState, inStep, onDemand } from "../define-situation.ts"
import { deletionRequest, reassignmentRequest } from "../situations.ts"
import { hasSameMetadata, type KafkaClusterState, storedMetadata, storedPartitions } from "./stored-partitions.ts"

const hasRecords = (byPartition: Readonly<Record<string, readonly unknown[]>>): boolean =>
  Object.values(byPartition).some((records) => records.length > 0)

const hasReplica = ({ replicas }: KafkaClusterState, test: (replica: Replica, name: string) => boolean): boolean =>
  Object.entries(replicas).some(([name, replica]) => replica != null && test(replica, name))

/** An ensemble that loses its disks forgets its topics too. */
export const topicDeletion = inStep<KafkaClusterState>("a topic that is deleted", (before, after, step) => {
  if (deletionRequest.reached(before, after, step)) return true
  const kept = storedPartitions(after).map(({ topicId }) => topicId)
  return storedPartitions(before).some(({ topicId }) => !kept.includes(topicId))
})

export const reassignment = onDemand(reassignmentRequest)

export const controlledShutdown = byAction("a controlled shutdown", ["ShutDownBroker"])

export const settingsChange = byAction("a change of a topic's settings", ["AlterMinInsyncReplicas"])

export const clientRequest = byAction("a client that writes or reads", ["Produce", "Consume", "LookUpLatestOffset"])

export const brokerReturn = byAction("a broker that restarts or loses its session", [
  "RestartBroker",
  "RestartBrokerWithoutDisk",
  "RestartBrokerWithoutTail",
  "StartSecondBroker",
  "ExpireSession",
  "ExpireLostSession",
])

export const acknowledgement = inState<KafkaClusterState>("an acknowledgement with acks=all", ({ history }) =>
  hasRecords(history.acknowledged),
)

export const acknowledgementByLeader = inState<KafkaClusterState>("an acknowledgement with acks=1", ({ history }) =>
  hasRecords(history.acknowledgedByLeader ?? {}),
)

export const anyAcknowledgement = inState<KafkaClusterState>(
  "an acknowledgement with any acks",
  ({ history }) => hasRecords(history.acknowledged) || hasRecords(history.acknowledgedByLeader ?? {}),
)

export const consumedRecord = inState<KafkaClusterState>("a consumer that has read a record", ({ history }) =>
  hasRecords(history.consumed),
)

export const readAcrossEpochs = inState<KafkaClusterState>(
  "a consumer that has read a record, and a second leader epoch in that partition",
  (state) =>
    hasRecords(state.history.consumed) &&
    storedPartitions(state).some(
      ({ partition, leaderEpoch }) => leaderEpoch > 0 && partition in state.history.consumed,
    ),
)

export const secondOffsetLookup = inStep<KafkaClusterState>(
  "a second lookup of the latest offset",
  ({ history: { latestOffsets: was } }, after, { action }) =>
    Object.entries(was).some(
      ([name, old]) => action === "LookUpLatestOffset" || !sameData(old, after.history.latestOffsets[name]),
    ),
)

/** A request with acks=0, or one that has timed out, is in flight only in its channel. */
function hasOverlap({ clients, clientChannels }: KafkaClusterState): boolean {
  const sent = Object.values(clientChannels).flatMap((messages) => messages.filter((one) => one.kind === "Produce"))
  const requests = [...sent, ...Object.values(clients).flatMap(({ pipeline }) => pipeline.requests)]
  return requests.some((one) =>
    requests.some(({ partition, value }) => partition === one.partition && value !== one.value),
  )
}

/** Nothing else can repeat a record or reorder two. */
export const retryOrOverlap = inStep<KafkaClusterState>(
  "a retry, or two requests for one partition in flight",
  (_, after, { action }) => action === "RetryProduce" || hasOverlap(after),
)

/** With one request at a time, the question is whether a retry keeps the order. With more, a retry alone says nothing about it. */
export const chanceToReorder = (isPipelined: boolean): Sometimes<KafkaClusterState> => ({
  ...(isPipelined ? inState("two requests for one partition in flight", hasOverlap) : retryOrOverlap),
  // The clusters of one check can have both producers, and their runs count together.
  name: "a-chance-to-reorder",
})

export const secondSequenceNumber = inState<KafkaClusterState>(
  "two batches of an idempotent producer in a log",
  (state) => hasReplica(state, ({ log }) => log.filter((entry) => entry?.producer !== undefined).length > 1),
)

export const leaderWithRecord = inState<KafkaClusterState>("a leader with a record", (state) =>
  hasReplica(state, ({ leadership, log }) => leadership !== null && log.length > 0),
)

export const followerWithRecord = inState<KafkaClusterState>("a follower with a record", (state) =>
  hasReplica(state, ({ leadership, log }) => leadership === null && log.length > 0),
)

const partitionOf = (replica: string): string => replica.slice(replica.indexOf("/") + 1)

export const twoHighWatermarks = inState<KafkaClusterState>(
  "two replicas of a partition with a record below their high watermarks",
  ({ replicas }) => {
    const partitions = Object.keys(replicas).flatMap((name) => (replicas[name]?.highWatermark ? partitionOf(name) : []))
    return new Set(partitions).size < partitions.length
  },
)

function changesPartition(before: KafkaClusterState, after: KafkaClusterState): boolean {
  const describe = (state: KafkaClusterState) =>
    storedPartitions(state).map(({ partition, replicas, isr, leader, leaderEpoch }) => [
      partition,
      replicas,
      isr,
      leader,
      leaderEpoch,
    ])
  return !hasSameMetadata(before, after) && !sameData(describe(before), describe(after))
}

export const partitionChange = inStep("a change of a partition's leader, ISR or replicas", changesPartition)

export const epochChange = inStep<KafkaClusterState>(
  "a new controller, or a change of a partition's leader, ISR or replicas",
  (before, after) =>
    changesPartition(before, after) || storedMetadata(before).controllerEpoch !== storedMetadata(after).controllerEpoch,
)

export const secondController = inState<ClusterState>(
  "a second controller",
  (state) => storedMetadata(state).controllerEpoch > 1 || Object.values(state.controllers).filter(Boolean).length > 1,
)

export const zooKeeperOutage = inState<ClusterState>(
  "ZooKeeper without a leader",
  (state) => leaderServer(state) === null,
)
