// The situations that every check counts, because a pass gives the share of the runs that had them. A run without its situation cannot violate a main
// property in the usual way. The situations of the other properties are in the `situations.ts` of their folders.

import { type Sometimes, sometimes } from "../src/engine/index.ts"
import type { KraftCluster } from "../src/model/kraft/index.ts"
import { areConnected, majorityOf, votersOf } from "../src/model/kraft/quorum/voters.ts"
import { leaderServer, type ZooKeeperState } from "../src/model/zookeeper/index.ts"
import {
  type CommittedPartition,
  hasSameMetadata,
  type KafkaClusterState,
  storedPartitions,
} from "./kafka/stored-partitions.ts"
import { anotherControllerLeads } from "./kraft/quorum/goals.ts"
import { zooKeeperFailsOver } from "./zookeeper/goals.ts"

/** The partitions that a step has given a leader which they did not have before it. A new partition is not among them. */
function listFailovers(before: KafkaClusterState, after: KafkaClusterState): readonly CommittedPartition[] {
  if (hasSameMetadata(before, after)) return []
  const earlier = storedPartitions(before)
  return storedPartitions(after).filter(
    ({ partition, topicId, leader }) =>
      leader !== null &&
      earlier.some((was) => was.partition === partition && was.topicId === topicId && was.leader !== leader),
  )
}

export const partitionFailover = sometimes<KafkaClusterState>({
  name: "a-second-partition-election",
  says: "a second election",
  reached: (before, after) => listFailovers(before, after).length > 0,
})

export const failoverAfterAcknowledgement = sometimes<KafkaClusterState>({
  name: "a-failover-after-an-acknowledgement",
  says: "a failover after an acknowledgement with acks=all",
  reached: (before, after) =>
    listFailovers(before, after).some(({ partition, topicId }) =>
      after.history.acknowledged[partition]?.some((record) => record.topicId === topicId),
    ),
})

export const secondQuorumElection = sometimes<KraftCluster>({
  name: "a-second-quorum-election",
  says: "a second election",
  reached: anotherControllerLeads.reached,
})

/** The leader has a record that it must not commit as things stand. */
export const metadataWithoutMajority = sometimes<KraftCluster>({
  name: "a-metadata-write-without-a-majority",
  says: "a write without a majority",
  reached(_, state) {
    const leader = state.controller.voter
    const { versions, committed } = state.metadataLog
    if (leader == null || versions.at(-1)?.offset === committed) return false
    const voters = votersOf(state, leader)
    return voters.filter((voter) => areConnected(state, leader, voter)).length < majorityOf(voters)
  },
})

export const secondEnsembleElection = sometimes<ZooKeeperState>({
  name: "a-second-ensemble-election",
  says: "a second election",
  reached: zooKeeperFailsOver.reached,
})

/** Any failover counts, because a session is a write too. */
export const ensembleWriteAtRisk = sometimes<ZooKeeperState>({
  name: "a-zookeeper-write-at-risk",
  says: "a write without a majority, or a failover",
  reached: (before, after, step) =>
    zooKeeperFailsOver.reached(before, after, step) ||
    (leaderServer(after) === null &&
      Object.values(after.servers).some(({ up, role }) => up && role === "leading") &&
      Object.values(after.zkClients).some(({ pending }) => pending.length > 0)),
})

const request = (name: string, says: string, actions: readonly string[]): Sometimes<object> =>
  sometimes({ name, says, reached: (_, __, { action }) => actions.includes(action) })

export const lockRequest = request("a-lock-request", "a request for the lock", ["ClientLocks"])

export const deletionRequest = request("a-deletion-request", "the deletion of a topic", ["DeleteTopic"])

export const consumerFetch = request("a-consumer-fetch", "a consumer that reads", ["Consume"])

export const reassignmentRequest = request("a-reassignment-request", "a reassignment", [
  "ReassignReplica",
  "ReassignPartition",
  "ReverseReplicas",
  "WriteReassignment",
])
