import type { Api } from "../../wire/kafka/messages.ts"
import type { ServedApi } from "../api.ts"
import { createVersionFilter, releaseOf } from "../releases.ts"
import type { ServerPlan } from "../server.ts"
import { serveAddOffsetsToTxn } from "./add-offsets-to-txn.ts"
import { serveAddPartitionsToTxn } from "./add-partitions-to-txn.ts"
import { serveAlterConfigs, serveIncrementalAlterConfigs } from "./alter-configs.ts"
import { serveAlterPartitionReassignments } from "./alter-partition-reassignments.ts"
import { serveApiVersions } from "./api-versions.ts"
import { serveConsumerGroupDescribe } from "./consumer-group-describe.ts"
import { serveConsumerGroupHeartbeat } from "./consumer-group-heartbeat.ts"
import { serveCreatePartitions } from "./create-partitions.ts"
import { serveCreateTopics } from "./create-topics.ts"
import { serveDeleteGroups } from "./delete-groups.ts"
import { serveDeleteRecords } from "./delete-records.ts"
import { serveDeleteTopics } from "./delete-topics.ts"
import { serveDescribeCluster } from "./describe-cluster.ts"
import { serveDescribeConfigs } from "./describe-configs.ts"
import { serveDescribeGroups } from "./describe-groups.ts"
import { serveDescribeProducers } from "./describe-producers.ts"
import { serveDescribeQuorum } from "./describe-quorum.ts"
import { serveDescribeTopicPartitions } from "./describe-topic-partitions.ts"
import { serveDescribeTransactions } from "./describe-transactions.ts"
import { disabledApis, previewApis } from "./disabled.ts"
import { serveElectLeaders } from "./elect-leaders.ts"
import { serveEndTxn } from "./end-txn.ts"
import { serveFetch } from "./fetch.ts"
import { serveFindCoordinator } from "./find-coordinator.ts"
import { serveHeartbeat } from "./heartbeat.ts"
import { serveInitProducerId } from "./init-producer-id.ts"
import { serveJoinGroup } from "./join-group.ts"
import { serveLeaveGroup } from "./leave-group.ts"
import { serveListConfigResources } from "./list-config-resources.ts"
import { serveListGroups } from "./list-groups.ts"
import { serveListOffsets } from "./list-offsets.ts"
import { serveListPartitionReassignments } from "./list-partition-reassignments.ts"
import { serveListTransactions } from "./list-transactions.ts"
import { serveAlterReplicaLogDirs, serveDescribeLogDirs } from "./log-dirs.ts"
import { serveMetadata } from "./metadata.ts"
import { serveOffsetCommit } from "./offset-commit.ts"
import { serveOffsetDelete } from "./offset-delete.ts"
import { serveOffsetFetch } from "./offset-fetch.ts"
import { serveOffsetForLeaderEpoch } from "./offset-for-leader-epoch.ts"
import { serveProduce } from "./produce.ts"
import { serveSyncGroup } from "./sync-group.ts"
import { serveTxnOffsetCommit } from "./txn-offset-commit.ts"
import { serveWriteTxnMarkers } from "./write-txn-markers.ts"

const all = [
  ...disabledApis,
  serveAddOffsetsToTxn,
  serveAddPartitionsToTxn,
  serveAlterConfigs,
  serveAlterPartitionReassignments,
  serveAlterReplicaLogDirs,
  serveConsumerGroupDescribe,
  serveConsumerGroupHeartbeat,
  serveCreatePartitions,
  serveCreateTopics,
  serveDeleteGroups,
  serveDeleteRecords,
  serveDeleteTopics,
  serveDescribeCluster,
  serveDescribeConfigs,
  serveDescribeGroups,
  serveDescribeLogDirs,
  serveDescribeProducers,
  serveDescribeQuorum,
  serveDescribeTopicPartitions,
  serveDescribeTransactions,
  serveElectLeaders,
  serveEndTxn,
  serveFetch,
  serveFindCoordinator,
  serveHeartbeat,
  serveIncrementalAlterConfigs,
  serveInitProducerId,
  serveJoinGroup,
  serveLeaveGroup,
  serveListConfigResources,
  serveListGroups,
  serveListOffsets,
  serveListPartitionReassignments,
  serveListTransactions,
  serveMetadata,
  serveOffsetCommit,
  serveOffsetDelete,
  serveOffsetFetch,
  serveOffsetForLeaderEpoch,
  serveProduce,
  serveSyncGroup,
  serveTxnOffsetCommit,
  serveWriteTxnMarkers,
]

/** The APIs of a cluster, with the versions of its release. */
export function offeredApis(plan: Pick<ServerPlan, "rules" | "version">): ReadonlyMap<Api, ServedApi> {
  const offered = new Map<Api, ServedApi>()
  const versionsOf = createVersionFilter(plan)
  for (const served of [...all, ...(releaseOf(plan) < 400 ? previewApis : []), serveApiVersions(offered)]) {
    const versions = versionsOf(served)
    if (versions[0] <= versions[1]) offered.set(served.api, { ...served, versions })
  }
  return offered
}
