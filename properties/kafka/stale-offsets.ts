// A consumer's position names no topic id, so it outlives its topic. This finds what that costs in a recreated topic.
import { initialState, type Model, type Where } from "../../src/engine/index.ts"
import { endOffsetForEpoch } from "../../src/model/broker/decisions/leader-epochs.ts"
import type { ReadRecord } from "../../src/model/broker/history.ts"
import { leadingReplica } from "../../src/model/broker/replica/serve-consumer.ts"
import type { AnyClusterConfig } from "./stored-partitions.ts"
import { type CommittedPartition, type KafkaClusterState, replicaOf, storedPartitions } from "./stored-partitions.ts"

/** A consumer whose position comes from a record of another topic with the same name. */
interface StaleOffset {
  readonly client: string
  readonly stored: CommittedPartition
  readonly position: number
  readonly lastRead: ReadRecord
  readonly lastEpoch: number
}

/** Whether a topic can be deleted under a consumer. Only such clusters have to begin their saved searches again. */
export const mayKeepOffsets = (config: AnyClusterConfig | undefined): boolean =>
  config?.kafka.consumer === "reads" && config.budgets.records > 0 && config.budgets.topicsDeleted > 0

/** A start state has had elections, which a real topic need not have had. That hides the skip, so a verdict says so. */
export function listEpochNotes<S extends KafkaClusterState>(
  config: AnyClusterConfig,
  model: Model<S>,
): readonly string[] {
  if (!mayKeepOffsets(config) || config.budgets.topicsCreated === 0 || config.kafka.offsetReset !== "earliest")
    return []
  const partitions = storedPartitions(initialState(model))
  if (partitions.length === 0 || partitions.some(({ leaderEpoch }) => leaderEpoch === 0)) return []
  return [
    "The topics begin after leader epoch 0, so a consumer's epoch can reveal that one was recreated. To check a topic that has never changed its leader, give it `exists: false`, and add 1 to budgets.topicsCreated.",
  ]
}

/**
 * A record of a recreated topic that a consumer has passed over. A stale offset alone does no harm, because an offset
 * out of range or an unknown epoch resets it. It counts once the consumer reads from there, or nothing will reset it.
 */
export function findRecordBehindStaleOffset(before: KafkaClusterState, after: KafkaClusterState): Where | null {
  const readFrom = before.history.lastRead === after.history.lastRead ? [] : listStaleOffsets(before)
  const accepted = [
    ...readFrom.filter((stale) => hasReadNewTopic(after, stale)),
    ...listStaleOffsets(after).filter((stale) => looksValid(after, stale)),
  ]
  return accepted.map((stale) => findSkippedRecord(after, stale)).find((where) => where !== null) ?? null
}

function listStaleOffsets(state: KafkaClusterState): readonly StaleOffset[] {
  return Object.entries(state.history.lastRead).flatMap(([key, lastRead]) => {
    const [client = "", partition = ""] = key.split("/")
    const stored = storedPartitions(state).find((one) => one.partition === partition)
    if (stored === undefined || stored.topicId === lastRead.topicId) return []
    const position = state.clients[client]?.positions[partition]
    // A reset removes the epoch.
    const lastEpoch = state.clients[client]?.lastEpochs[partition]
    return position === undefined || lastEpoch === undefined ? [] : [{ client, stored, position, lastRead, lastEpoch }]
  })
}

const hasReadNewTopic = ({ history }: KafkaClusterState, { client, stored }: StaleOffset): boolean =>
  history.lastRead[`${client}/${stored.partition}`]?.topicId === stored.topicId

/** Whether the consumer waits at the new leader, which has committed records of the same epoch up to its position. */
function looksValid(state: KafkaClusterState, { client, stored, position, lastEpoch }: StaleOffset): boolean {
  const { partition, topicId, leader, leaderEpoch } = stored
  const consumer = state.clients[client]
  const known = consumer?.metadata?.partitions[partition]
  if (leader === null || known?.leader !== leader || known.leaderEpoch !== leaderEpoch) return false
  // The response to an open request may still reset the offset.
  if (consumer?.outstanding.consumer !== null) return false
  const replica = leadingReplica(state, leader, partition, leaderEpoch)
  if (replica?.topicId !== topicId || replica.highWatermark < position) return false
  const end = endOffsetForEpoch(replica.epochs, replica.log.length, lastEpoch)
  return end?.epoch === lastEpoch && end.endOffset >= position
}

/** The last committed record before the position. A consumer may have to skip what transactions have written. */
function findSkippedRecord(
  state: KafkaClusterState,
  { client, stored, position, lastRead }: StaleOffset,
): Where | null {
  const { partition, topicId } = stored
  const replicas = stored.replicas.map((broker) => replicaOf(state, stored, broker))
  const log = replicas.find((replica) => replica !== null && replica.highWatermark >= position)?.log ?? []
  const offset = log.slice(0, position).findLastIndex((entry) => entry !== null && entry.content === undefined)
  if (offset === -1) return null
  // The consumer may have read the new topic first, and then one record from a broker that still has the deleted one.
  const isRead = state.history.consumed[partition]?.some((read) => read.topicId === topicId && read.offset === offset)
  if (isRead && offset !== lastRead.offset) return null
  return { client, partition, offset, record: log[offset]?.value, staleOffset: position }
}
