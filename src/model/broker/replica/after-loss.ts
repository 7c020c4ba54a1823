import type { CommitAfterLoss, KafkaHistory } from "../history.ts"
import type { PartitionName, Replica } from "../state.ts"

/**
 * For the properties: the epoch of a record that a leader has committed after a data loss. The leader must have raised the high
 * watermark itself, because a checkpoint from before the loss can cover new records that no follower has.
 */
export function findCommitAfterLoss(
  { atRisk }: Pick<KafkaHistory, "atRisk">,
  partition: PartitionName,
  replica: Replica,
  offset: number,
): CommitAfterLoss {
  if (atRisk[`${replica.topicId}/${partition}`] === undefined) return {}
  const { leadership, highWatermark, log } = replica
  const entry = log[offset]
  const isCommitted = leadership !== null && highWatermark > Math.max(offset, leadership.startOffset)
  return entry && isCommitted ? { committedEpoch: entry.epoch } : {}
}
