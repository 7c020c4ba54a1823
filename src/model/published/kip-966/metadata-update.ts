import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { failPendingWrites } from "./acknowledgements.ts"
import type { Kip966BrokerChoice } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { raiseAfterIsrChange } from "./high-watermark.ts"
import { blankMetadata, forgetFollowers, forgetRequest, isOffline, stopFetching } from "./replica.ts"
import {
  brokerIds,
  brokerIn,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Draft,
  type Kip966Partition,
  type Kip966State,
  leoOf,
  type ReplicaMetadata,
} from "./state.ts"

/**
 * A broker reads the metadata log up to an offset. Only the last record that it reads counts. Each record is the whole
 * state of the partition, and offsets start at 1. The broker's `metadata` is the last record that it has applied, and
 * `partitionStatus` is its role.
 */
export const metadataActions = (config: Kip966Config): readonly Action<Kip966State>[] => [
  action<Kip966State, Kip966BrokerChoice & { readonly offset: number }>("ReceiveMetadataUpdate", {
    kind: "protocol",
    cites: ["published.kip-966-receive-metadata-update", "published.kip-966-partition-needs-action"],
    choices: (state) =>
      brokerIds(config).flatMap((broker) => {
        const { length } = brokerIn(state, broker).metadataLog
        return state.metadataLog.slice(length).map((_, index) => ({ broker, offset: length + index + 1 }))
      }),
    guard(state, { broker: id, offset }) {
      const broker = brokerIn(state, id)
      return (
        !isOffline(broker) &&
        broker.registered &&
        concerns(state.metadataLog[offset - 1] as Kip966Partition, id, broker)
      )
    },
    effect(draft, { broker: id, offset }) {
      const broker = brokerIn(draft, id)
      const log = current(draft.metadataLog) as readonly Kip966Partition[]
      const record = log[offset - 1] as Kip966Partition
      const from = config.metadataRecords === "all" ? broker.metadataLog.length : offset - 1
      broker.metadataLog = [...current(broker.metadataLog), ...log.slice(from, offset)] as never
      if (record.partitionEpoch > broker.metadata.partitionEpoch) follow(draft, id, record, config)
    },
  }),
]

/** Leaders react to every record, followers to a new leader epoch, and others when they get a replica. */
function concerns(record: Kip966Partition, id: Kip966BrokerId, { partitionStatus, metadata }: Kip966Broker): boolean {
  if (partitionStatus === "Leader") return true
  return metadata.replicas.includes(id) ? record.leaderEpoch > metadata.leaderEpoch : record.replicas.includes(id)
}

/** Applies a record to the replica of a broker. */
function follow(draft: Kip966Draft, id: Kip966BrokerId, record: Kip966Partition, config: Kip966Config): void {
  const broker = brokerIn(draft, id)
  const before = broker.metadata as ReplicaMetadata
  const { replicas, isr, leader, leaderEpoch, partitionEpoch } = record
  const next: ReplicaMetadata = { replicas, isr, maximalIsr: isr, leader, leaderEpoch, partitionEpoch }
  const isReplica = replicas.includes(id)
  broker.metadata = (isReplica ? next : blankMetadata) as never
  if (before.replicas.includes(id) && !isReplica) deletePartition(draft, id)
  else if (leader === id && before.leader === id && before.leaderEpoch === leaderEpoch) remainLeader(draft, id, config)
  else if (leader === id) becomeLeader(draft, id, config)
  else if (leader === null) waitForLeader(draft, id)
  else if (before.leaderEpoch !== leaderEpoch || before.leader === id) becomeFollower(draft, id, leader)
}

/**
 * The leader learns of a change within its epoch. It stops waiting for its AlterPartition request (`pendingAp`) once
 * the partition epoch that the request would bring is reached.
 */
function remainLeader(draft: Kip966Draft, id: Kip966BrokerId, config: Kip966Config): void {
  const broker = brokerIn(draft, id)
  const metadata = broker.metadata as ReplicaMetadata
  raiseAfterIsrChange(draft, id, metadata, config)
  if (metadata.partitionEpoch >= broker.pendingAp.epoch) forgetRequest(draft, id)
}

/**
 * The broker leads a new epoch, which starts at the offset `leso`. If it led before, it keeps the log ends that it
 * knows of the ISR's members. Other followers must fetch in the new epoch first.
 */
function becomeLeader(draft: Kip966Draft, id: Kip966BrokerId, config: Kip966Config): void {
  const broker = brokerIn(draft, id)
  const metadata = broker.metadata as ReplicaMetadata
  const wasLeader = broker.partitionStatus === "Leader"
  raiseAfterIsrChange(draft, id, metadata, config)
  broker.partitionStatus = "Leader"
  broker.leso = leoOf(broker)
  forgetRequest(draft, id)
  forgetFollowers(draft, id, wasLeader ? metadata.isr : [])
  stopFetching(draft, id)
}

/** The broker fetches from the end of its log. It truncates the log when the leader says where it diverges. */
function becomeFollower(draft: Kip966Draft, id: Kip966BrokerId, leader: Kip966BrokerId): void {
  const broker = brokerIn(draft, id)
  resign(draft, id)
  stopFetching(draft, id)
  const fetcher = broker.fetchers[leader]
  const lastFetchedEpoch = broker.log.at(-1)?.epoch ?? 0
  if (fetcher !== undefined) fetcher.partition = { fetchOffset: leoOf(broker), lastFetchedEpoch, delayed: false }
  broker.partitionStatus = "Follower"
}

function waitForLeader(draft: Kip966Draft, id: Kip966BrokerId): void {
  resign(draft, id)
  stopFetching(draft, id)
}

function deletePartition(draft: Kip966Draft, id: Kip966BrokerId): void {
  resign(draft, id)
  stopFetching(draft, id)
  const broker = brokerIn(draft, id)
  broker.log = []
  broker.hwm = 1
}

/** Ends everything that only a leader has. Producers that wait for it have failed. */
function resign(draft: Kip966Draft, id: Kip966BrokerId): void {
  const broker = brokerIn(draft, id)
  if (broker.hwm < leoOf(broker)) failPendingWrites(draft, broker as Kip966Broker)
  forgetFollowers(draft, id)
  broker.partitionStatus = null
  broker.leso = null
  forgetRequest(draft, id)
  broker.firstWritten = null
}
