import type { PartitionName } from "../../src/model/broker/ids.ts"
import type { GroupOffsetCommit } from "../../src/model/groups/coordinator/requests.ts"
import type { KafkaResponses } from "../wire/kafka/messages.ts"
import { type ApiRequest, type BrokerRequestContext, type ServedErrorName, toErrorCode } from "./api.ts"
import type { ServedOffsetCommit } from "./model/group-shard.ts"
import { topicsToChange } from "./offset-topics.ts"

type Request = Pick<
  ApiRequest<"TxnOffsetCommit">,
  "memberId" | "groupInstanceId" | "generationIdOrMemberEpoch" | "topics"
>

/**
 * Reads either kind of offset commit, and lets `send` hand it to the model. Unknown partitions never reach the
 * coordinator.
 */
export async function commitWith(
  context: BrokerRequestContext,
  { memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: generation, topics }: Request,
  hasIds: boolean,
  send: (commit: GroupOffsetCommit<ServedOffsetCommit>) => Promise<ServedErrorName | null>,
): Promise<Pick<KafkaResponses["OffsetCommit"], "topics">> {
  const offsets: Record<PartitionName, ServedOffsetCommit> = {}
  const metadataLengthMax = context.server.number("offset.metadata.max.bytes")
  let hasKnown = false
  const read = topicsToChange(context, topics, hasIds).map(({ topic, entries }) => ({
    topic,
    partitions: entries.map(({ entry, found }) => {
      const { partitionIndex, committedOffset: offset, committedLeaderEpoch: leaderEpoch } = entry
      if (typeof found === "string") return { partitionIndex, unknown: found }
      hasKnown = true
      const metadata = entry.committedMetadata ?? ""
      const isTooLarge = metadata.length > metadataLengthMax
      if (!isTooLarge) offsets[found.partition] = { offset, leaderEpoch, metadata, time: Date.now() }
      return { partitionIndex, isTooLarge }
    }),
  }))
  const errorCode = hasKnown
    ? toErrorCode(
        await send({ kind: "OffsetCommit", apiVersion: context.version, memberId, instanceId, generation, offsets }),
      )
    : 0
  return {
    topics: read.map(({ topic, partitions }) => ({
      ...topic,
      partitions: partitions.map(({ partitionIndex, unknown, isTooLarge }) => ({
        partitionIndex,
        errorCode: toErrorCode(unknown) || errorCode || toErrorCode(isTooLarge ? "OFFSET_METADATA_TOO_LARGE" : null),
      })),
    })),
  }
}
