import { always } from "../../src/engine/index.ts"
import type { UnnoticedRead } from "../../src/model/broker/history.ts"
import { readAcrossEpochs } from "./situations.ts"
import {
  type CommittedPartition,
  type KafkaClusterState,
  lastLostEpoch,
  mayBeRewritten,
  storedPartitions,
} from "./stored-partitions.ts"

/**
 * Records can be lost if an administrator allows an outdated replica to lead. Consumers that have read them must find
 * out.
 */
export const consumersNoticeTruncation = always<KafkaClusterState>({
  name: "consumers-notice-truncation",
  exercisedBy: readAcrossEpochs,
  says: "A consumer continues right after the last record it read, or detects that record's truncation, unless the topic was recreated or an in-sync replica lost data on disk",
  cites: ["kafka.consumer-validation", "kafka.consumer-read"],
  broken(state) {
    const { unnoticed } = state.history
    if (unnoticed.length === 0) return null
    for (const stored of storedPartitions(state)) {
      if (stored.isBeingDeleted) continue
      const read = unnoticed.find(
        (one) =>
          one.partition === stored.partition && one.topicId === stored.topicId && !isUndetectable(state, stored, one),
      )
      if (read) return { client: read.client, partition: read.partition, offset: read.offset, record: read.value }
    }
    return null
  },
})

/**
 * Whether a data loss has hidden a truncation. Leader epochs reveal lost records too, unless their leader leads again in the same
 * epoch. Then it may use an offset twice, and a consumer that reads from a follower has no reason to ask it.
 */
function isUndetectable(state: KafkaClusterState, stored: CommittedPartition, { replaced }: UnnoticedRead): boolean {
  if (replaced === undefined) return false
  const epoch = Math.min(...replaced.epochs)
  return mayBeRewritten(state, stored, { epoch }) || (replaced.isAtFollower && epoch <= lastLostEpoch(state, stored))
}
