/**
 * Updates `history`, which only the properties read, when KRaft metadata is committed: which topics are deleted, which
 * reassignment was accepted, and which elections may have lost records. This waits for the commit because a controller
 * failover can undo an uncommitted decision.
 */
import type { Draft } from "immer"
import { sameData } from "../../engine/data.ts"
import { original } from "../../engine/draft/index.ts"
import { type BrokerId, type Kafka, type PartitionName, replicaName, targetReplicas, topicOf } from "../broker/index.ts"
import { recordAutomaticElections } from "./fault-history.ts"
import { committedVersion, newestVersion } from "./metadata-log.ts"
import type { KraftCluster, MetadataImage, VersionedMetadata } from "./state.ts"

/** For the properties: records what the commit of all versions up to this one means. */
export function recordCommit(kafka: Kafka, draft: Draft<KraftCluster>, { offset, metadata }: VersionedMetadata): void {
  const { versions, committed } = draft.metadataLog
  const isNew = (version: VersionedMetadata): boolean => version.offset > committed && version.offset <= offset
  const all = [committedVersion(draft), ...versions.filter(isNew).map(original)].map((version) => version.metadata)
  recordDeletions(draft, all, metadata)
  forgetLostPartitions(draft)
  recordRegistrations(draft, offset)
  recordReassignments(draft, metadata, offset === newestVersion(draft).offset)
  for (const [index, after] of all.slice(1).entries()) {
    const before = all[index] as MetadataImage
    recordLastLeaders(draft, before, after)
    recordAutomaticElections(kafka, draft, before, after)
  }
}

function recordDeletions({ history }: Draft<KraftCluster>, all: readonly MetadataImage[], last: MetadataImage): void {
  const idsIn = ({ topics }: MetadataImage): readonly number[] =>
    Object.values(topics)
      .map(({ topicId }) => topicId)
      .sort((a, b) => a - b)
  const left = idsIn(last)
  for (const topicId of all.flatMap(idsIn))
    if (!left.includes(topicId) && !history.deletedTopicIds.includes(topicId)) history.deletedTopicIds.push(topicId)
}

/** A failover can lose an added partition that was not committed. If it is added again, the lost requests do not apply to it. */
function forgetLostPartitions(draft: Draft<KraftCluster>): void {
  const { topics, partitions } = newestVersion(draft).metadata
  const { reassigned } = draft.history
  for (const partition of Object.keys(reassigned))
    if (partitions[partition] === undefined && reassigned[partition]?.topicId === topics[topicOf(partition)]?.topicId)
      delete reassigned[partition]
}

/**
 * Once a broker has registered after a data loss, that loss explains nothing at its later restarts. `history.lossy`
 * lists the brokers that have lost records, and a broker epoch is the offset of the registration.
 */
function recordRegistrations(draft: Draft<KraftCluster>, committed: number): void {
  const { history } = draft
  const waiting = history.lossy.filter(
    (broker) => (draft.brokers[broker]?.brokerEpoch ?? Number.POSITIVE_INFINITY) > committed,
  )
  if (waiting.length < history.lossy.length) history.lossy = waiting
}

/**
 * Forgets the reassignment requests that came before the one whose target is now committed. `asked` lists a partition's
 * requested targets, the oldest first. `isNewest` says that the whole log is committed.
 */
function recordReassignments({ history }: Draft<KraftCluster>, metadata: MetadataImage, isNewest: boolean): void {
  for (const [partition, registration] of Object.entries(metadata.partitions)) {
    const known = history.reassigned[partition]
    if (known === undefined || known.topicId !== metadata.topics[topicOf(partition)]?.topicId) continue
    const target = targetReplicas(registration).join()
    const isTarget = (asked: readonly number[]): boolean => asked.join() === target
    // While later records are not committed, the last request for this target may be one of them.
    const accepted = isNewest ? known.asked.findLastIndex(isTarget) : known.asked.findIndex(isTarget)
    if (accepted > 0) known.asked.splice(0, accepted)
  }
}

/**
 * If no replica is eligible, the controller falls back on the last leader, which was the last member of the ISR. Kafka
 * guarantees nothing about records that this broker has lost from its disk (KIP-966). So `atRisk` exempts the records
 * from that broker's log end on. `isRecovering` marks an unclean election, and `lostEpochs` has an entry only if the
 * broker has lost records. There is no exemption if the controller has dropped an eligible replica without a reason.
 */
function recordLastLeaders(
  { history, replicas }: Draft<KraftCluster>,
  before: MetadataImage,
  after: MetadataImage,
): void {
  for (const [partition, { leader, isRecovering }] of Object.entries(after.partitions)) {
    if (leader === null || !isRecovering || leader !== before.partitions[partition]?.lastLeader) continue
    const key = `${after.topics[topicOf(partition)]?.topicId}/${partition}`
    if (history.lostEpochs[`${leader}/${key}`] === undefined || keepsEligibleReplica(before, after, partition)) continue
    const end = replicas[replicaName(leader, partition)]?.log.length ?? 0
    history.atRisk[key] = Math.min(history.atRisk[key] ?? end, end)
  }
}

/** Whether a replica was eligible before a change, and neither its registration nor its topic gives a reason to end that. */
function keepsEligibleReplica(before: MetadataImage, after: MetadataImage, partition: PartitionName): boolean {
  const topic = topicOf(partition)
  const isAsBefore = (broker: BrokerId): boolean =>
    sameData(before.brokers[broker], after.brokers[broker]) &&
    after.partitions[partition]?.replicas.includes(broker) === true
  return (
    sameData(before.topics[topic], after.topics[topic]) && (before.partitions[partition]?.elr ?? []).some(isAsBefore)
  )
}
