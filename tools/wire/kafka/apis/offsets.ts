import { type ApiDefinitions, array, bigint, bool, int16, int32, int64, string, structs } from "../fields.ts"
import { text, topicWithIdSince } from "./common.ts"

const fetchedOffsets = structs({
  partitionIndex: int32,
  committedOffset: bigint.or(0n),
  committedLeaderEpoch: int32.since(5).or(-1),
  metadata: text,
  errorCode: int16,
})

/** Requests about the committed offsets of a group. */
export const offsetApis = {
  OffsetCommit: {
    key: 8,
    versions: [0, 10],
    flexibleSince: 8,
    request: {
      groupId: string,
      generationIdOrMemberEpoch: int32.since(1).or(-1),
      memberId: string.since(1),
      groupInstanceId: text.since(7),
      retentionTimeMs: int64.since(2).until(4).or(-1),
      topics: structs({
        ...topicWithIdSince(10),
        partitions: structs({
          partitionIndex: int32,
          committedOffset: bigint.or(0n),
          committedLeaderEpoch: int32.since(6).or(-1),
          commitTimestamp: int64.since(1).until(1).or(-1),
          committedMetadata: text,
        }),
      }),
    },
    response: {
      throttleTimeMs: int32.since(3),
      topics: structs({ ...topicWithIdSince(10), partitions: structs({ partitionIndex: int32, errorCode: int16 }) }),
    },
  },
  OffsetFetch: {
    key: 9,
    versions: [0, 10],
    flexibleSince: 6,
    request: {
      groupId: string.until(7),
      topics: structs({ name: string, partitionIndexes: array(int32) })
        .nullable()
        .until(7),
      groups: structs({
        groupId: string,
        memberId: text.since(9),
        memberEpoch: int32.since(9).or(-1),
        topics: structs({ ...topicWithIdSince(10), partitionIndexes: array(int32) }).nullable(),
      }).since(8),
      requireStable: bool.since(7),
    },
    response: {
      throttleTimeMs: int32.since(3),
      topics: structs({ name: string, partitions: fetchedOffsets }).until(7),
      errorCode: int16.since(2).until(7),
      groups: structs({
        groupId: string,
        topics: structs({ ...topicWithIdSince(10), partitions: fetchedOffsets }),
        errorCode: int16,
      }).since(8),
    },
  },
  OffsetDelete: {
    key: 47,
    versions: [0, 0],
    flexibleSince: Number.POSITIVE_INFINITY,
    request: { groupId: string, topics: structs({ name: string, partitions: structs({ partitionIndex: int32 }) }) },
    response: {
      errorCode: int16,
      throttleTimeMs: int32,
      topics: structs({ name: string, partitions: structs({ partitionIndex: int32, errorCode: int16 }) }),
    },
  },
} as const satisfies ApiDefinitions
