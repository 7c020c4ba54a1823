import type { Draft } from "immer"
import { linkName } from "../../network/state.ts"
import type { Kafka } from "../config.ts"
import { brokerProcess, replicaName } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName } from "../state.ts"

/** A replica that a broker has just deleted. */
interface Deleted {
  readonly broker: BrokerId
  readonly partition: PartitionName
  readonly topicId: number
}

/**
 * Keeps the fetches of a deleted replica, and their responses, out of a later topic of the same name. They get the id
 * of the deleted topic, which leaders and followers compare with their own.
 *
 * The rule choice says which fetches are marked: none (`applied`), all (`ignored`), or, as in Kafka, those whose
 * fetcher thread ends with this replica. A thread that keeps running still receives its late response.
 */
export function abandonFetches(kafka: Kafka, draft: Draft<DataPlane>, deleted: Deleted): void {
  const rule = kafka.behaviour.fetchAfterDeletion
  if (rule === "applied") return
  for (const leader of kafka.brokers) {
    if (leader === deleted.broker) continue
    if (rule === "ignored" || !threadRuns(kafka, draft, deleted.broker, leader)) nameTopic(draft, deleted, leader)
  }
}

/**
 * One thread fetches all partitions of a leader. The broker ends it and closes its connection when no partition is left
 * (AbstractFetcherManager.shutdownIdleFetcherThreads).
 */
function threadRuns(
  { partitions }: Kafka,
  { replicas }: Draft<DataPlane>,
  broker: BrokerId,
  leader: BrokerId,
): boolean {
  return partitions.some((partition) => {
    const replica = replicas[replicaName(broker, partition)]
    const state = replica?.fetcher?.state
    return state !== undefined && state !== "fenced" && state !== "failed" && replica?.leader === leader
  })
}

function nameTopic(
  { fetchChannels }: Draft<DataPlane>,
  { broker, partition, topicId }: Deleted,
  leader: BrokerId,
): void {
  const me = brokerProcess(broker)
  const other = brokerProcess(leader)
  const requests = fetchChannels[linkName(me, other)]?.filter((message) => !("result" in message)) ?? []
  const responses = fetchChannels[linkName(other, me)]?.filter((message) => "result" in message) ?? []
  for (const message of [...requests, ...responses]) if (message.partition === partition) message.topicId ??= topicId
}
