// Reads a served cluster directly, without a client: its records, its committed offsets and its status.

import type { BrokerId, PartitionName } from "../../src/model/broker/ids.ts"
import { topicOf } from "../../src/model/broker/names.ts"
import type { Replica } from "../../src/model/broker/replica/state.ts"
import {
  type ClassicMember,
  type ConsumerMember,
  type GroupMetadata,
  groupState,
} from "../../src/model/groups/coordinator/group.ts"
import { offsetsLog } from "../../src/model/transactions/entries.ts"
import { QuorateError } from "../../src/support/errors.ts"
import { formatSuggestion } from "../../src/support/nearest.ts"
import { readBatches, withoutAborted } from "../wire/kafka/records.ts"
import { expectedCoordinator } from "./automatic-topics.ts"
import { decodeAssignment } from "./consumer-codec.ts"
import { stableEndOf, transactionIndexOf } from "./model/transaction-index.ts"
import type { ClusterServer } from "./server.ts"
import { type ServedTopic, topicsAt } from "./topic-index.ts"
import { isInternal } from "./topics.ts"
import type { ClusterStatus, GroupStatus, RecordOptions, StoredRecord } from "./types.ts"

/** A topic of applications. Throws for any other name. */
export function requireTopic(server: ClusterServer, name: string): ServedTopic {
  const { byName } = topicsAt(server)
  const topic = byName.get(name)
  if (topic !== undefined && !isInternal(name)) return topic
  throw new QuorateError(
    "USAGE",
    `expected a topic, found ${name}${formatSuggestion(
      `${name}`,
      [...byName.keys()].filter((one) => !isInternal(one)),
    )}`,
  )
}

export function requirePartition(server: ClusterServer, topic: string, index: number): PartitionName {
  const { partitions } = requireTopic(server, topic)
  if (partitions[index] !== undefined) return partitions[index]
  throw new QuorateError("USAGE", `${topic}: expected a partition from 0 to ${partitions.length - 1}, found ${index}`)
}

/** Without a leader, nobody knows yet which records will stay. */
export function runningLeader({ driver }: ClusterServer, partition: PartitionName): BrokerId {
  const leader = driver.metadata.partitions[partition]?.leader
  if (leader && driver.replica(leader, partition)?.leadership) return leader
  throw new QuorateError("USAGE", `${partition} has no running leader. Restart its brokers, or elect one`)
}

export function readStoredRecords(
  server: ClusterServer,
  topic: string,
  { isolation = "read_committed", encoding = "utf8" }: RecordOptions = {},
  starts: readonly number[] = [],
): StoredRecord[] {
  if (!["read_committed", "read_uncommitted"].includes(isolation))
    throw new QuorateError("USAGE", `isolation: expected read_committed or read_uncommitted, found ${isolation}`)
  if (!["utf8", "base64"].includes(encoding))
    throw new QuorateError("USAGE", `encoding: expected utf8 or base64, found ${encoding}`)
  const text = (bytes: Buffer | null): string | null => bytes?.toString(encoding) ?? null
  return requireTopic(server, topic).partitions.flatMap((name, partition) => {
    const replica = server.driver.replica(runningLeader(server, name), name) as Replica
    const end = isolation === "read_committed" ? stableEndOf(replica) : replica.highWatermark
    const aborted =
      isolation === "read_committed" ? transactionIndexOf(replica).abortedBetween(replica.logStart, end) : []
    const batches = [...server.store.batchesOf(replica, end, starts[partition])].flatMap(({ bytes }) =>
      readBatches(bytes),
    )
    return withoutAborted(
      batches,
      aborted.map((one) => ({ ...one, producerId: BigInt(one.producerId) })),
    )
      .flatMap(({ records }) => records.filter(({ offset }) => offset >= replica.logStart))
      .map(({ offset, timestamp, key, value, headers }) => ({
        partition,
        offset,
        timestamp,
        key: text(key),
        value: text(value),
        headers: headers.map(([header, bytes]) => [header, text(bytes)] as const),
      }))
  })
}

export function committedOffsets(server: ClusterServer, group: string): Record<string, number> {
  if (server.driver.metadata.partitions[offsetsLog] === undefined) return {}
  const offsets = server.driver.groups.at(runningLeader(server, offsetsLog))?.groups.get(group)?.offsets
  return Object.fromEntries(Object.entries(offsets ?? {}).map(([partition, { offset }]) => [partition, Number(offset)]))
}

/**
 * A KIP-848 member has its partitions in `assigned`. A classic member has opaque bytes, which may not be a consumer's
 * assignment.
 */
const assignedTo = (member: ClassicMember | ConsumerMember): readonly string[] =>
  "assigned" in member ? Object.keys(member.assigned) : decodeAssignment(member.assignment)

const groupStatus = (group: GroupMetadata): GroupStatus => ({
  protocol: group.type,
  state: groupState(group),
  generation: group.type === "classic" ? group.generation : group.groupEpoch,
  members: group.members.map((one) => ({
    memberId: one.memberId,
    clientId: one.profile?.clientId ?? "",
    partitions: assignedTo(one),
  })),
})

export function clusterStatus(server: ClusterServer, withInternal = false): Omit<ClusterStatus, "triggers" | "faults"> {
  const { driver } = server
  const { metadata, brokers, quorum } = driver
  const groups = expectedCoordinator(server, "groups")
  function statusOf(broker: BrokerId): ClusterStatus["brokers"][number] {
    if (!driver.isServing(broker)) return driver.isUp(broker) ? "starting" : "down"
    return metadata.brokers[broker]?.isFenced ? "fenced" : "up"
  }
  return {
    brokers: Object.fromEntries(brokers.map((broker) => [broker, statusOf(broker)])),
    controllers: Object.fromEntries(
      quorum.voters.map(({ id, isUp }) => [id, id === quorum.leader ? "active" : isUp ? "standby" : "down"]),
    ),
    coordinators: { groups, transactions: expectedCoordinator(server, "transactions") },
    partitions: Object.fromEntries(
      Object.entries(metadata.partitions)
        .filter(([name]) => withInternal || !isInternal(topicOf(name)))
        .map(([name, { leader, leaderEpoch, replicas, isr }]) => [
          name,
          {
            leader,
            leaderEpoch,
            replicas: [...replicas],
            isr: [...isr],
            minInsyncReplicas: metadata.topics[topicOf(name)]?.minInsyncReplicas ?? 1,
            isCompacted: server.plan.settings.ofTopic(topicOf(name), "cleanup.policy").includes("compact"),
            logStartOffset: (leader && driver.replica(leader, name)?.logStart) ?? 0,
          },
        ]),
    ),
    groups: Object.fromEntries(
      [...(driver.groups.at(groups ?? 0)?.groups ?? [])].flatMap(([id, { group }]) =>
        group ? [[id, groupStatus(group)]] : [],
      ),
    ),
  }
}
