/**
 * Writes what consumers have read to `history`, which only the properties read. They use it to check that a consumed
 * record stays in the log, that a consumer notices a truncation, and that the latest offset never falls.
 *
 * After an in-sync replica has lost data (`history.atRisk`), Kafka no longer guarantees the old records from that
 * offset on. A record that is committed after the loss is guaranteed again, so its read is marked with
 * `committedEpoch`.
 */
import type { Draft } from "immer"
import type { ProcessName } from "../../network/state.ts"
import { replicaName } from "../names.ts"
import { findCommitAfterLoss } from "../replica/after-loss.ts"
import type { BrokerId, DataPlane, PartitionName, ReadRecord, Replica } from "../state.ts"

/** A consumer, and the replica that has responded to it. */
interface Reader {
  readonly client: ProcessName
  readonly broker: BrokerId
  readonly partition: PartitionName
}

/** For the properties: records a read of a record from a leader epoch. Call it before the consumer moves on. */
export function recordRead(draft: Draft<DataPlane>, reader: Reader, record: ReadRecord, epoch: number): void {
  const { history } = draft
  const { client, broker, partition } = reader
  const { topicId, offset, value } = record
  const replica = draft.replicas[replicaName(broker, partition)]
  const entry = replica?.log[offset]
  // The log may have changed since the response was sent.
  const source = replica?.topicId === topicId && entry?.value === value && entry.epoch === epoch ? replica : null
  const consumed = history.consumed[partition] ?? []
  if (!consumed.some((read) => read.topicId === topicId && read.offset === offset && read.value === value))
    history.consumed[partition] = [
      ...consumed,
      { ...record, ...(source && findCommitAfterLoss(history, partition, source, offset)) },
    ]
  if (source) recordSurvivors(draft, partition, source, offset)
  if (source) recordUnnoticed(draft, reader, record, source)
  history.lastRead[`${client}/${partition}`] = record
}

/**
 * For the properties: the consumer skips a marker or an aborted record. If its last record had that offset, the consumer
 * has gone back, and so has noticed the truncation.
 */
export function recordSkip({ history }: Draft<DataPlane>, { client, partition }: Reader, offset: number): void {
  const key = `${client}/${partition}`
  if (history.lastRead[key]?.offset === offset) delete history.lastRead[key]
}

/**
 * A record that is committed after a data loss also commits all records before it. So this marks the earlier reads that
 * the log still has as guaranteed again. That does not hold once a leader has used an offset twice, because replicas
 * may then differ below a common record.
 */
function recordSurvivors(
  { history }: Draft<DataPlane>,
  partition: PartitionName,
  source: Replica,
  offset: number,
): void {
  const { committedEpoch } = findCommitAfterLoss(history, partition, source, offset)
  if (committedEpoch === undefined || history.rewritten.includes(`${source.topicId}/${partition}`)) return
  for (const read of history.consumed[partition] ?? [])
    if (read.topicId === source.topicId && read.offset <= offset && source.log[read.offset]?.value === read.value)
      read.committedEpoch = Math.max(committedEpoch, read.committedEpoch ?? -1)
}

/**
 * Records an unnoticed truncation: at the previous offset, the log now has a different record than the consumer read.
 */
function recordUnnoticed(
  draft: Draft<DataPlane>,
  { client, broker, partition }: Reader,
  record: ReadRecord,
  source: Replica,
): void {
  const { history } = draft
  const last = history.lastRead[`${client}/${partition}`]
  if (last?.topicId !== record.topicId || last.offset !== record.offset - 1) return
  const previous = source.log[last.offset]
  if (!previous || previous.value === last.value) return
  const consumer = draft.clients[client]
  const lastEpoch = consumer?.lastEpochs[partition]
  // A consumer without an epoch has reset its offset, so it knows of the gap.
  if (lastEpoch === undefined) return
  const isAtRisk = last.offset >= (history.atRisk[`${record.topicId}/${partition}`] ?? Number.POSITIVE_INFINITY)
  const isAtFollower = source.leadership === null || consumer?.preferred[partition] === broker
  history.unnoticed.push({
    ...record,
    partition,
    client,
    ...(isAtRisk && { replaced: { epochs: [lastEpoch, previous.epoch], isAtFollower } }),
  })
}

/** For the properties: records the latest offset that a consumer has received. */
export function recordLatestOffset(
  draft: Draft<DataPlane>,
  { client, broker, partition }: Reader,
  topicId: number,
  offset: number,
): void {
  const { history } = draft
  const hasLoss = history.atRisk[`${topicId}/${partition}`] !== undefined
  const leader = hasLoss ? draft.replicas[replicaName(broker, partition)] : null
  // A consumer with an older epoch may still ask an earlier leader.
  const isKnown =
    leader?.topicId === topicId &&
    leader.leaderEpoch === draft.clients[client]?.metadata?.partitions[partition]?.leaderEpoch
  history.latestOffsets[`${client}/${partition}`] = {
    topicId,
    offset,
    ...(isKnown && findCommitAfterLoss(history, partition, leader, offset - 1)),
  }
}
