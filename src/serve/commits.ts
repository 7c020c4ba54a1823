import type { PartitionName } from "../model/broker/ids.ts"
import type { GroupOffsetCommit } from "../model/groups/coordinator/requests.ts"
import type { ServedOffsetCommit } from "../model/served/group-shard.ts"
import type { Answers } from "../wire/kafka/messages.ts"
import { type AnyError, type Arrived, code, type RequestOf } from "./api.ts"
import { topicsToChange } from "./offset-topics.ts"

type Request = Pick<
  RequestOf<"TxnOffsetCommit">,
  "memberId" | "groupInstanceId" | "generationIdOrMemberEpoch" | "topics"
>

/** Reads either kind of offset commit, and lets `send` hand it to the model. Unknown partitions never reach the coordinator. */
export async function commitWith(
  at: Arrived,
  { memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: generation, topics }: Request,
  hasIds: boolean,
  send: (commit: GroupOffsetCommit<ServedOffsetCommit>) => Promise<AnyError | null>,
): Promise<Pick<Answers["OffsetCommit"], "topics">> {
  const offsets: Record<PartitionName, ServedOffsetCommit> = {}
  const metadataLengthMax = at.server.number("offset.metadata.max.bytes")
  let hasKnown = false
  const read = topicsToChange(at, topics, hasIds).map(({ topic, entries }) => ({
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
    ? code(await send({ kind: "OffsetCommit", apiVersion: at.version, memberId, instanceId, generation, offsets }))
    : 0
  return {
    topics: read.map(({ topic, partitions }) => ({
      ...topic,
      partitions: partitions.map(({ partitionIndex, unknown, isTooLarge }) => ({
        partitionIndex,
        errorCode: code(unknown) || errorCode || code(isTooLarge ? "OFFSET_METADATA_TOO_LARGE" : null),
      })),
    })),
  }
}
